package io.rollcall.server.registry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.RegistrationKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.rules.AddressRules;
import io.rollcall.server.registry.history.EventType;
import io.rollcall.server.registry.history.InstanceHistory;
import io.rollcall.server.registry.history.RegistrationSource;
import io.rollcall.server.registry.history.RegistrationSources;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@code addresses.allow} to the ephemeral registrations of clients, and records where accepted ones came from.
 * Thread-safe.
 */
public final class AddressGuard {
    private static final Logger log = LoggerFactory.getLogger(AddressGuard.class);

    private final AddressRules rules;
    private final Replica replica;
    private final InstanceHistory history;
    private final RegistrationSources sources;
    private final LongAdder refusals = new LongAdder();

    public AddressGuard(AddressRules rules, Replica replica, InstanceHistory history, RegistrationSources sources) {
        this.rules = rules;
        this.replica = replica;
        this.history = history;
        this.sources = sources;
    }

    /** Runs the registration unless its address is refused. */
    Outcome register(Change.Register change, Caller caller, Supplier<Outcome> registration) {
        InetAddress source = caller.address();
        // In these cases, the sender is not the instance.
        if (source == null || change.kind() == RegistrationKind.AMENDMENT || isImport(change, caller)) {
            return registration.get();
        }
        Instance instance = change.incoming().instance();
        Optional<Outcome.Refused> refusal = refusal(instance, caller);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        boolean hasRival = hasRivalAtAnotherNode(instance);
        Outcome outcome = registration.get();
        if (outcome.isSuccess()) {
            sources.registered(instance, source, hasRival);
        }
        return outcome;
    }

    /** Any client can send the mark, so it counts only with an operator's rights. An anonymous caller has them all. */
    private static boolean isImport(Change.Register change, Caller caller) {
        Identity identity = caller.identity();
        return ImportMark.isOn(change.incoming())
                && (identity == null || identity.has(Role.OPERATE, Namespace.of(change.key())));
    }

    private boolean hasRivalAtAnotherNode(Instance instance) {
        LiveInstance stored = replica.get(instance.key());
        return stored != null && !stored.isRemembered() && !stored.lease().isHome() && !hasAddressOf(stored, instance);
    }

    /**
     * Refuses an instance outside its networks, and records that. One that the registry has at this address may register
     * again: otherwise a mistyped rule would remove it at its next reconnection, or keep it UP when it reports DOWN.
     */
    public Optional<Outcome.Refused> refusal(Instance instance, Caller caller) {
        if (rules.isEmpty()) {
            return Optional.empty();
        }
        return rules.refusal(instance, caller.address())
                .filter(why -> !hasAddressOf(replica.present(instance.key()), instance))
                .map(why -> refuse(instance, why, caller.author()));
    }

    static boolean hasAddressOf(@Nullable LiveInstance stored, Instance instance) {
        if (stored == null) {
            return false;
        }
        Instance known = stored.encoded().instance();
        return known.ipAddr().equals(instance.ipAddr()) && known.hostName().equals(instance.hostName());
    }

    private Outcome.Refused refuse(Instance instance, String why, String author) {
        refusals.increment();
        history.add(instance.key(), EventType.ADDRESS_REFUSED, "was rejected, because " + why, author);
        log.warn("rejected the registration of {} from {}: {}", instance.key(), author, why);
        String advice = Marks.isOfNacos(instance.metadata())
                ? "; set spring.cloud.nacos.discovery.ip, or spring.cloud.nacos.discovery.register-enabled=false to only"
                        + " call others"
                : "; register an address in these networks, or add its network to that setting";
        return new Outcome.Refused(Outcome.Reason.ADDRESS_NOT_ALLOWED, why + advice);
    }

    /** Explains why an instance of this cluster could not register anew; empty if it could. */
    public Optional<String> violation(LiveInstance listed) {
        if (!listed.kind().expires() || rules.of(Namespace.of(listed.key())).isEmpty()) {
            return Optional.empty();
        }
        List<RegistrationSource> known = sources.of(listed.key());
        return rules.refusal(
                listed.encoded().instance(),
                known.isEmpty() ? null : known.get(0).from());
    }

    public AddressRules rules() {
        return rules;
    }

    public RegistrationSources sources() {
        return sources;
    }

    /** The number of refused registrations. */
    public long refusals() {
        return refusals.sum();
    }
}
