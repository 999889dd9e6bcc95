package io.rollcall.grpc;

import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.Status;
import io.rollcall.client.internal.directory.Candidates;
import io.rollcall.client.model.Instance;
import io.rollcall.grpc.ApplicationResolver.Listing;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Connects to each instance, and chooses by zone and weight among those whose connection has not failed. While none of the
 * preferred instances is connected yet, calls wait. Confined to the channel's synchronization context.
 */
final class WeightedBalancer extends LoadBalancer {
    private final Helper helper;
    private Map<EquivalentAddressGroup, Backend> backends = new HashMap<>();
    private List<EquivalentAddressGroup> addresses = List.of();
    private Listing listing = new Listing("", "", List.of());

    /** The connection to one address. */
    private final class Backend {
        final Subchannel subchannel;
        boolean isReady;
        /** Stays set through later attempts, until one succeeds. */
        @Nullable
        Status failure;

        Backend(EquivalentAddressGroup address) {
            subchannel = helper.createSubchannel(
                    CreateSubchannelArgs.newBuilder().setAddresses(address).build());
            subchannel.start(state -> {
                if (backends.get(address) == this) {
                    changed(state);
                }
            });
            subchannel.requestConnection();
        }

        private void changed(ConnectivityStateInfo info) {
            isReady = info.getState() == ConnectivityState.READY;
            switch (info.getState()) {
                case READY -> failure = null;
                case IDLE -> subchannel.requestConnection();
                case TRANSIENT_FAILURE -> {
                    failure = info.getStatus();
                    helper.refreshNameResolution();
                }
                default -> {}
            }
            publish();
        }
    }

    WeightedBalancer(Helper helper) {
        this.helper = helper;
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        Listing given = resolved.getAttributes().get(ApplicationResolver.LISTING);
        if (given == null) {
            Status wrong =
                    Status.UNAVAILABLE.withDescription("the policy rollcall needs a target rollcall:///APPLICATION");
            handleNameResolutionError(wrong);
            return wrong;
        }
        listing = given;
        addresses = resolved.getAddresses();
        Map<EquivalentAddressGroup, Backend> before = backends;
        backends = new HashMap<>();
        for (EquivalentAddressGroup address : addresses) {
            backends.computeIfAbsent(
                    address, same -> Objects.requireNonNullElseGet(before.remove(address), () -> new Backend(address)));
        }
        publish();
        // Running calls finish first.
        before.values().forEach(gone -> gone.subchannel.shutdown());
        // After a refusal, the channel asks the resolver to try the host names again.
        return addresses.isEmpty() ? noInstance() : Status.OK;
    }

    private Status noInstance() {
        return Status.UNAVAILABLE.withDescription(
                "the client knows no instance of " + listing.application() + " that is UP and has a valid address");
    }

    private void publish() {
        IdentityHashMap<Instance, Backend> working = new IdentityHashMap<>();
        Status failure = noInstance();
        for (int i = 0; i < addresses.size(); i++) {
            Backend backend = Objects.requireNonNull(backends.get(addresses.get(i)));
            if (backend.failure == null) {
                working.put(listing.instances().get(i), backend);
            } else {
                failure = backend.failure;
            }
        }
        if (working.isEmpty()) {
            handleNameResolutionError(failure);
            return;
        }
        List<Instance> ready = new Candidates(List.copyOf(working.keySet()), listing.zone())
                .eligible()
                .filter(instance -> Objects.requireNonNull(working.get(instance)).isReady)
                .toList();
        Candidates choices = new Candidates(ready, listing.zone());
        helper.updateBalancingState(
                ready.isEmpty() ? ConnectivityState.CONNECTING : ConnectivityState.READY, new SubchannelPicker() {
                    @Override
                    public PickResult pickSubchannel(PickSubchannelArgs call) {
                        return choices.choose(ThreadLocalRandom.current())
                                .map(working::get)
                                .map(backend -> PickResult.withSubchannel(backend.subchannel))
                                .orElse(PickResult.withNoResult());
                    }
                });
    }

    @Override
    public void handleNameResolutionError(Status error) {
        helper.updateBalancingState(
                ConnectivityState.TRANSIENT_FAILURE, new FixedResultPicker(PickResult.withError(error)));
    }

    @Override
    public void shutdown() {
        backends.values().forEach(backend -> backend.subchannel.shutdown());
        backends.clear();
    }
}
