package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.request.RegistrationKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.protocol.nacos.mapping.InstanceMapping;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.naming.NacosException.Code;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Precondition;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.view.Endpoint;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the requests of Nacos clients into changes of the registry. Nacos has no versions, so this class gives each
 * registration a {@code lastDirtyTimestamp} above that of the one before. A refusal is a {@link NacosException}.
 * Thread-safe.
 *
 * @param audit null on a node without an access file
 */
public record Naming(
        Registry registry,
        RegistryReader reader,
        InstantSource wall,
        @Nullable AuditLog audit) {
    /** The stored form of an instance, without a version. */
    public static Instance stored(Service service, NacosInstance instance) {
        return service.namespace().stored(InstanceMapping.toRegistry(service.name(), instance));
    }

    public static InstanceKey key(Service service, NacosInstance instance) {
        InstanceKey shown = InstanceMapping.key(service.name(), instance);
        return service.namespace().key(shown.app(), shown.id());
    }

    public void requireRightToRead(Caller caller, Namespace namespace) {
        registry.permissions().refusalToRead(caller, namespace).ifPresent(Naming::require);
    }

    public void requireRightToChange(Caller caller, Service service) {
        InstanceKey any = service.namespace().key(service.name().vip(), "*");
        if (!registry.permissions().refused(caller, Stream.of(any)).isEmpty()) {
            throw new NacosException(
                    Code.FORBIDDEN, "the role of this name does not allow changes of " + service.stored());
        }
    }

    public void requireRightToCancel(InstanceKey key, Caller caller) {
        registry.refusal(new Change.Cancel(key, Mode.EPHEMERAL, Precondition.NONE), caller)
                .ifPresent(Naming::require);
    }

    /** Refuses an ephemeral instance whose host has a port, or that {@code addresses.allow} does not permit. */
    public void requireAllowedAddress(Instance instance, Caller caller) {
        registry.requireUsableHost(instance);
        registry.addresses().refusal(instance, caller).ifPresent(Naming::require);
    }

    /**
     * Registers a persistent instance, or one that sends beats. It replaces those at its address in other clusters. A
     * repetition changes nothing, except during maintenance, whose end waits for a later version.
     */
    public CompletableFuture<Void> register(Service service, NacosInstance nacos, Caller caller) {
        Instance instance = stored(service, nacos);
        LiveInstance stored = registry.registered(instance.key());
        Instance repeated = instance.withLastDirtyTimestamp(version(stored));
        boolean isRepetition = stored != null
                && version(stored) != 0
                && !stored.isInMaintenance()
                && stored.encoded().instance().equals(repeated);
        List<InstanceKey> replaced = stored == null ? inOtherClusters(service, nacos, nacos.ephemeral()) : List.of();
        return settle(write(isRepetition ? repeated : newer(instance), mode(nacos), RegistrationKind.FULL, caller))
                .thenCompose(done -> cancel(replaced, mode(nacos), caller));
    }

    /** The instances of a service, sorted by id. */
    List<LiveInstance> instances(Service service) {
        return reader.own().instances(service.stored());
    }

    /** The key of the named instance. If there is none, that of an instance at its address in another cluster. */
    private InstanceKey locate(Service service, NacosInstance named, boolean ephemeral) {
        InstanceKey key = key(service, named);
        return registry.registered(key) != null
                ? key
                : inOtherClusters(service, named, ephemeral).stream()
                        .findFirst()
                        .orElse(key);
    }

    /** Parses only instances whose id begins with the address. With IPv6, such an id can belong to another address. */
    private List<InstanceKey> inOtherClusters(Service service, NacosInstance named, boolean ephemeral) {
        String address = named.address();
        String withCluster = address + ":";
        return instances(service).stream()
                .filter(stored -> stored.key().id().startsWith(withCluster)
                        || stored.key().id().equals(address))
                .filter(stored -> stored.kind().isPersistent() != ephemeral
                        && !stored.key().id().equals(named.id()))
                .filter(stored -> InstanceMapping.toNacos(Endpoint.of(stored))
                        .filter(seen -> seen.address().equals(address)
                                && seen.id().equals(stored.key().id()))
                        .isPresent())
                .map(LiveInstance::key)
                .toList();
    }

    public static NacosException notFound(Service service, NacosInstance instance) {
        return new NacosException(Code.NOT_FOUND, service.name().grouped() + " has no instance " + instance.id());
    }

    /** Removes the instance at an address, preferably that of the named cluster. Succeeds also if there is none. */
    public CompletableFuture<Void> deregister(Service service, NacosInstance nacos, Caller caller) {
        return cancel(List.of(locate(service, nacos, nacos.ephemeral())), mode(nacos), caller);
    }

    private CompletableFuture<Void> cancel(List<InstanceKey> keys, Mode mode, Caller caller) {
        return CompletableFuture.allOf(keys.stream()
                .map(key -> settle(apply(new Change.Cancel(key, mode, Precondition.NONE), caller)))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Renews the lease of the instance at an address, and returns the instance. Empty if it has to register again. */
    public Optional<LiveInstance> beat(Service service, NacosInstance nacos, Caller caller) {
        InstanceKey key = locate(service, nacos, true);
        if (!renew(key, caller)) {
            return Optional.empty();
        }
        // The version 0 marks an instance that came from an import, and not from its client.
        return Optional.ofNullable(registry.registered(key)).filter(stored -> version(stored) != 0);
    }

    /** Returns false if the instance has to register again. */
    public boolean renew(InstanceKey key, Caller caller) {
        return require(registry.renew(key, OptionalLong.empty(), null, caller)).isSuccess();
    }

    /** Registers the instance of a connection with a new version, and returns it with that version. */
    public Instance registerVersion(Instance instance, Caller caller) {
        Instance versioned = newer(instance);
        require(write(versioned, Mode.EPHEMERAL, RegistrationKind.CONNECTION, caller));
        return versioned;
    }

    /** Whether nothing has replaced or changed this registration, as far as this node knows. */
    public boolean isLatest(Instance versioned) {
        LiveInstance stored = registry.registered(versioned.key());
        return stored != null && stored.encoded().instance().equals(versioned);
    }

    /** The version of an ephemeral instance; 0 if this node lists none, and empty if the id is persistent. */
    public OptionalLong ephemeralVersion(InstanceKey key) {
        LiveInstance stored = registry.registered(key);
        return stored != null && stored.kind().isPersistent() ? OptionalLong.empty() : OptionalLong.of(version(stored));
    }

    /** Whether an instance has an override or an operator's values, which a cancel would end. */
    public boolean isChangedByOperator(InstanceKey key) {
        LiveInstance stored = registry.registered(key);
        LiveInstance shown = registry.own(key);
        return stored != null
                && shown != null
                && (stored.overriddenStatus() != InstanceStatus.UNKNOWN
                        || !stored.encoded().equals(shown.encoded()));
    }

    /** Removes an instance whose connection has closed, unless another registration has replaced it. */
    public void disconnect(InstanceKey key, long version, Caller caller) {
        require(registry.apply(new Change.Disconnect(key, version), caller));
    }

    public void cancelEphemeral(InstanceKey key, Caller caller) {
        require(apply(new Change.Cancel(key, Mode.EPHEMERAL, Precondition.NONE), caller));
    }

    /** Cancels an ephemeral instance, unless another registration has replaced it. */
    public void cancelVersion(Instance versioned, Caller caller) {
        Precondition unchanged = new Precondition.Registered(versioned.lastDirtyTimestamp());
        Outcome outcome = apply(new Change.Cancel(versioned.key(), Mode.EPHEMERAL, unchanged), caller);
        boolean isReplaced = outcome instanceof Outcome.Refused refused
                && (refused.reason() == Outcome.Reason.PRECONDITION_FAILED
                        || refused.reason() == Outcome.Reason.WRONG_MODE);
        if (!isReplaced) {
            require(outcome);
        }
    }

    private Instance newer(Instance instance) {
        long stored = Math.min(version(registry.registered(instance.key())), Long.MAX_VALUE - 1);
        return instance.withLastDirtyTimestamp(Math.max(wall.millis(), stored + 1));
    }

    private static long version(@Nullable LiveInstance stored) {
        return stored == null ? 0 : stored.encoded().lastDirtyTimestamp();
    }

    private static Mode mode(NacosInstance instance) {
        return instance.ephemeral() ? Mode.EPHEMERAL : Mode.PERSISTENT;
    }

    private Outcome write(Instance instance, Mode mode, RegistrationKind kind, Caller caller) {
        return apply(new Change.Register(instance, mode).as(kind), caller);
    }

    /** Applies a change, and audits it if an operator makes it. */
    Outcome apply(Change change, Caller caller) {
        Outcome outcome = registry.apply(change, caller);
        Identity identity = caller.identity();
        if (audit != null && identity != null && identity.hasSomewhere(Role.OPERATE) && caller.address() != null) {
            AuditLog.Sender sender = new AuditLog.Sender(caller.address(), identity.name());
            String request = "Nacos " + describe(change) + " of " + change.key();
            var _ = outcome.settled()
                    .thenAccept(settled -> audit.changed(
                            sender, request, settled instanceof Outcome.Refused refused ? refused.why() : "done"));
        }
        return outcome;
    }

    private static String describe(Change change) {
        if (change instanceof Change.Register) {
            return "registration";
        }
        return change instanceof Change.Cancel ? "deregistration" : "update";
    }

    private static CompletableFuture<Void> settle(Outcome outcome) {
        return outcome.settled().thenAccept(Naming::require);
    }

    static Outcome require(Outcome outcome) {
        if (!(outcome instanceof Outcome.Refused refused)) {
            return outcome;
        }
        Code code = switch (refused.reason()) {
            case FORBIDDEN, TOKEN_EXPIRED, ADDRESS_NOT_ALLOWED -> Code.FORBIDDEN;
            case WRONG_MODE, PRECONDITION_FAILED -> Code.INVALID;
            case NOT_READY -> Code.NOT_READY;
            case FULL, NO_QUORUM, IN_DOUBT, DISK_FULL, NO_STORE -> Code.UNAVAILABLE;
        };
        String doubt = refused.reason() == Outcome.Reason.IN_DOUBT ? "; the change may still happen" : "";
        throw new NacosException(code, refused.why() + doubt);
    }
}
