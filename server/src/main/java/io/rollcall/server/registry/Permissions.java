package io.rollcall.server.registry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.access.VipRules;
import io.rollcall.server.registry.compose.Origin;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a caller may change and read, for every protocol, and writes each refusal to the audit log. Without an
 * access file, every caller may do everything. Thread-safe.
 */
public final class Permissions {

    private static final int FORBIDDEN = 403;
    private static final int UNAUTHORIZED = 401;

    private volatile @Nullable AccessControl access;

    private volatile Predicate<InstanceKey> isCopy = key -> false;
    private volatile Predicate<Namespace> hasPods = namespace -> false;

    private final KeepAliveRule keepAlive;

    /** The stored names of the applications in which an operator has stored an entry. It follows the log. */
    private final Set<String> ofOperators;

    Permissions(KeepAliveRule keepAlive, Set<String> ofOperators) {
        this.ofOperators = ofOperators;
        this.keepAlive = keepAlive;
    }

    /** Refuses every change of the keys in the namespaces of remotes, whoever asks. */
    void protectCopies(Predicate<InstanceKey> copies, Predicate<Namespace> ofKubernetes) {
        hasPods = ofKubernetes;
        isCopy = copies;
    }

    /** Applies an access file to all later requests. */
    public void enforce(AccessControl newAccess) {
        access = newAccess;
    }

    /** Explains why a caller may not read a namespace; empty if it may. A protocol must ask before each read. */
    public Optional<Outcome.Refused> refusalToRead(Caller caller, Namespace namespace) {
        Identity identity = caller.identity();
        String why = identity == null ? anonymous() : identity.refusal(Role.READ, namespace);
        return Optional.ofNullable(why == null ? null : refuse(caller, "namespace " + namespace, why));
    }

    /** Returns the instances of a batch that the caller may not even renew, and audits them as one refusal. */
    public Set<InstanceKey> refused(Caller caller, Stream<InstanceKey> batch) {
        List<InstanceKey> refused =
                batch.filter(key -> whyNot(caller, key) != null).toList();
        if (!refused.isEmpty()) {
            InstanceKey first = refused.get(0);
            String more = refused.size() == 1 ? "" : " and " + (refused.size() - 1) + " more";
            refuse(caller, Namespace.shown(first) + more, Objects.requireNonNull(whyNot(caller, first)));
        }
        return Set.copyOf(refused);
    }

    /** Null if the caller may renew an instance. */
    Outcome.@Nullable Refused refusal(Caller caller, InstanceKey key) {
        String why = whyNot(caller, key);
        return why == null ? null : refuse(caller, Namespace.shown(key).toString(), why);
    }

    /** Returns the change without the parts that an expired token leaves as they are. */
    Change limit(Caller caller, Change change) {
        return caller.hasExpiredToken() ? keepAlive.withStoredMetadata(change) : change;
    }

    /**
     * Returns the reason why the caller may not make a change, or null if the change is allowed.
     *
     * @param stored finds the present instance of a key
     */
    Outcome.@Nullable Refused refusal(
            Caller caller, Change change, Function<InstanceKey, @Nullable LiveInstance> stored) {
        Outcome.Refused refusal = refusal(caller, change.key());
        Identity identity = caller.identity();
        if (refusal != null || identity == null) {
            return refusal;
        }
        String reserved = ofOperators.isEmpty() ? null : whyReserved(caller, change, stored.apply(change.key()));
        if (reserved != null) {
            return refuse(caller, Namespace.shown(change.key()).toString(), reserved);
        }
        if (identity.hasExpired()) {
            return keepAlive.allows(change)
                    ? null
                    : refuse(caller, Namespace.shown(change.key()).toString(), Identity.EXPIRED);
        }
        if (change instanceof Change.Register register) {
            Instance incoming = register.incoming().instance();
            return refusal(caller, identity, incoming, () -> hasSameAddresses(stored.apply(change.key()), incoming));
        }
        if (change instanceof Change.SetMode move && move.mode() == Mode.PERSISTENT) {
            // A persistent entry would keep a foreign virtual address for ever.
            LiveInstance present = stored.apply(move.key());
            return present == null
                    ? null
                    : refusal(caller, identity, present.encoded().instance(), () -> false);
        }
        String why = change instanceof Change.Restore ? identity.refusal(Role.ADMIN, Namespace.of(change.key())) : null;
        return why == null ? null : refuse(caller, Namespace.shown(change.key()).toString(), why);
    }

    /** An ephemeral instance that was there before the operator's entry may go on, and may end. */
    private @Nullable String whyReserved(Caller caller, Change change, @Nullable LiveInstance present) {
        Stream<StoredName> names = Stream.empty();
        if (change instanceof Change.SetMode
                || (present != null && present.kind().isPersistent())) {
            names = Stream.of(StoredName.of(change.key()));
        }
        if (change instanceof Change.Register register
                && !hasSameAddresses(present, register.incoming().instance())) {
            names = Stream.concat(names, VipRules.names(register.incoming().instance()));
        }
        return names.flatMap(name -> whyReserved(caller, name).stream())
                .findFirst()
                .orElse(null);
    }

    /** Explains why only an operator may change an application; empty if that does not concern this caller. */
    public Optional<String> whyReserved(Caller caller, StoredName application) {
        if (!ofOperators.contains(application.text()) || !isBoundByEntries(caller, application.namespace())) {
            return Optional.empty();
        }
        return Optional.of("an operator has stored an entry of " + application.shown()
                + ", so changing that application or using its name as a virtual address needs the role operate");
    }

    /** Whether the entries of operators limit what a caller may change in a namespace. */
    static boolean isBoundByEntries(Caller caller, Namespace namespace) {
        Identity identity = caller.identity();
        return identity != null && !caller.isEurekaServer() && !identity.has(Role.OPERATE, namespace);
    }

    static boolean hasSameAddresses(@Nullable LiveInstance present, Instance incoming) {
        return present != null && addresses(present.encoded().instance()).equals(addresses(incoming));
    }

    static List<?> addresses(Instance instance) {
        return List.of(instance.vips(), instance.hostName(), instance.ipAddr(), instance.port(), instance.securePort());
    }

    private @Nullable String whyNot(Caller caller, InstanceKey key) {
        Identity identity = caller.identity();
        if (isCopy.test(key)) {
            return "this namespace is a read-only copy of the remote " + Namespace.of(key)
                    + (hasPods.test(Namespace.of(key))
                            ? "; each instance " + Origin.POD_ADVICE
                            : "; send the request to that registry");
        }
        if (caller.isEurekaServer() && !Namespace.of(key).isPublic()) {
            return "Eureka servers replicate only the namespace public";
        }
        if (identity == null) {
            return anonymous();
        }
        if (caller.isEurekaServer()) {
            return identity.refusal(Role.EUREKA, Namespace.PUBLIC);
        }
        return identity.forKeepAlive().refusalToChange(StoredName.of(key));
    }

    private @Nullable String anonymous() {
        AccessControl control = access;
        return control == null || control.admitsAnonymous() ? null : "this registry needs a name and a password";
    }

    /** Checks the virtual addresses of an instance. */
    private Outcome.@Nullable Refused refusal(
            Caller caller, Identity identity, Instance instance, BooleanSupplier isListed) {
        AccessControl control = access;
        if (control == null || caller.isEurekaServer()) {
            return null;
        }
        VipRules.Foreign foreign = control.vips().check(identity, instance, isListed);
        if (!foreign.refused().isEmpty()) {
            return refuse(caller, Namespace.shown(instance.key()).toString(), foreign.refusal(identity));
        }
        if (!foreign.tolerated().isEmpty()) {
            String request = line(caller, Namespace.shown(instance.key()).toString());
            control.audit().tolerated(sender(caller), request, foreign.advice(identity));
        }
        return null;
    }

    /** Writes a change to the audit log, whatever the caller's role. */
    public void audit(Caller caller, String outcome) {
        AccessControl control = access;
        if (control != null) {
            control.audit().changed(sender(caller), caller.request().get(), outcome);
        }
    }

    /** Creates a refusal, and writes it to the audit log. */
    public Outcome.Refused refuse(Caller caller, String subject, String why) {
        boolean hasExpired = caller.hasExpiredToken();
        AccessControl control = access;
        if (control != null) {
            control.audit()
                    .refused(
                            sender(caller),
                            line(caller, subject),
                            hasExpired ? UNAUTHORIZED : FORBIDDEN,
                            Excerpt.of(why, 300));
        }
        return new Outcome.Refused(hasExpired ? Outcome.Reason.TOKEN_EXPIRED : Outcome.Reason.FORBIDDEN, why);
    }

    private static String line(Caller caller, String subject) {
        return caller.request().get() + " (" + subject + ")";
    }

    private static AuditLog.Sender sender(Caller caller) {
        Identity identity = caller.identity();
        return new AuditLog.Sender(
                Objects.requireNonNullElse(caller.address(), InetAddress.getLoopbackAddress()),
                identity == null ? "" : identity.name());
    }
}
