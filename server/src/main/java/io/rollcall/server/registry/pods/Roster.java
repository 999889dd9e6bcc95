package io.rollcall.server.registry.pods;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.compose.Termination;
import io.rollcall.server.registry.holds.Census;
import io.rollcall.server.registry.holds.Holds;
import java.util.List;
import java.util.stream.Stream;

/**
 * The instances that an application counts as its own at one moment. A pod that also registers appears once.
 *
 * @param registered without those that get no calls because of their pod's status
 * @param pods with keys in the application's namespace. A new pod that has not been ready yet is STARTING
 * @param unconfirmed the number of further pods, which are ready in a stale copy
 */
public record Roster(List<LiveInstance> registered, List<LiveInstance> pods, int unconfirmed) {
    public Stream<LiveInstance> instances() {
        return Stream.concat(registered.stream(), pods.stream());
    }

    /** The pods that can replace a drained instance. A terminating one cannot, even while it serves. */
    public List<LiveInstance> ready() {
        return pods.stream()
                .filter(pod -> pod.status() == InstanceStatus.UP && !Termination.isMarked(pod))
                .toList();
    }

    public Census census(Holds holds) {
        return Stream.concat(
                        registered.stream().map(each -> count(each, holds)),
                        pods.stream().map(each -> count(each, Holds.NONE)))
                .reduce(Census.NONE, Census::plus);
    }

    private static Census count(LiveInstance instance, Holds holds) {
        return Census.ofOne(holds.liveness(instance), instance.status());
    }
}
