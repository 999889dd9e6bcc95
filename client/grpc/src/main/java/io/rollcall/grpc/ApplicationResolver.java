package io.rollcall.grpc;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.Subscription;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.internal.HostAndPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Passes the instances of one application to a channel. Host names are resolved in the background, so that slow DNS
 * delays no other change. Confined to the channel's synchronization context.
 */
final class ApplicationResolver extends NameResolver {
    /** The attribute of the result that has the instance for each of its addresses, in the same order. */
    static final Attributes.Key<Listing> LISTING = Attributes.Key.create("rollcall.listing");

    /** The metadata of an instance that serves gRPC beside HTTP. gRPC's starters for Spring use the same name. */
    private static final String PORT = "gRPC_port";

    /** @param zone the caller's zone */
    record Listing(String application, String zone, List<Instance> instances) {}

    private final RegistryClient client;
    private final String application;
    private final SynchronizationContext context;
    private final Executor background;

    /** The last address of each host name. It stays while DNS fails. */
    private final Map<String, InetAddress> resolved = new HashMap<>();

    private final Set<String> resolving = new HashSet<>();
    private List<Instance> instances = List.of();
    private Subscription subscription = () -> {};
    private @Nullable Listener2 listener;

    ApplicationResolver(RegistryClient client, String application, Args args) {
        this.client = client;
        this.application = application;
        this.context = args.getSynchronizationContext();
        this.background = Objects.requireNonNull(args.getOffloadExecutor(), "the channel's offload executor");
    }

    @Override
    public String getServiceAuthority() {
        return application;
    }

    @Override
    public void start(Listener2 receiver) {
        listener = receiver;
        subscription = client.listen(
                application,
                listed -> context.execute(() -> {
                    instances = listed.stream()
                            .filter(instance -> instance.status() == InstanceStatus.UP && port(instance) > 0)
                            .toList();
                    refresh();
                    publish();
                }));
    }

    /** Returns 0 if the instance has no valid port. */
    private static int port(Instance instance) {
        String given = instance.metadata().get(PORT);
        if (given == null) {
            return Destination.of(instance).port();
        }
        return given.matches("[0-9]{1,5}") && Integer.parseInt(given) <= Port.GREATEST ? Integer.parseInt(given) : 0;
    }

    /** Resolves the host names again. The list itself is always up to date. */
    @Override
    public void refresh() {
        Set<String> names = instances.stream()
                .map(instance -> Destination.of(instance).address())
                .filter(host -> HostAndPort.ipAddress(host).isEmpty())
                .collect(Collectors.toSet());
        resolved.keySet().retainAll(names);
        for (String name : names) {
            if (listener != null && resolving.add(name)) {
                background.execute(() -> resolve(name));
            }
        }
    }

    private void resolve(String name) {
        InetAddress address = new InetSocketAddress(name, 0).getAddress();
        context.execute(() -> {
            resolving.remove(name);
            if (address != null) {
                resolved.put(name, address);
            }
            publish();
        });
    }

    private void publish() {
        List<EquivalentAddressGroup> addresses = new ArrayList<>();
        List<Instance> reachable = new ArrayList<>();
        for (Instance instance : instances) {
            String host = Destination.of(instance).address();
            InetAddress address = HostAndPort.ipAddress(host).orElse(resolved.get(host));
            if (address != null) {
                addresses.add(new EquivalentAddressGroup(new InetSocketAddress(address, port(instance))));
                reachable.add(instance);
            }
        }
        // An empty list would fail the calls that wait for the first address.
        boolean isIncomplete = addresses.isEmpty() && !instances.isEmpty() && !resolving.isEmpty();
        if (listener != null && !isIncomplete) {
            var unused = listener.onResult2(ResolutionResult.newBuilder()
                    .setAddressesOrError(StatusOr.fromValue(addresses))
                    .setAttributes(Attributes.newBuilder()
                            .set(LISTING, new Listing(application, client.zone(), reachable))
                            .build())
                    .build());
        }
    }

    @Override
    public void shutdown() {
        listener = null;
        subscription.close();
    }
}
