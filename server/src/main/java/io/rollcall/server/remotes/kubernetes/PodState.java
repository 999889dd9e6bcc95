package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.registry.compose.Termination;

/** The conditions of an endpoint, in the order in which callers prefer them. */
enum PodState {
    READY,
    /** The pod terminates, and still passes its readiness probe. */
    TERMINATING,
    NOT_READY,
    /** The pod terminates, and no longer serves. */
    STOPPED;

    /** Sets the status. Like kube-proxy, it uses the pods that terminate only if none is ready. */
    Instance applyTo(Instance pod, boolean isAnyReady) {
        return switch (this) {
            case READY -> pod.withStatus(InstanceStatus.UP);
            case TERMINATING ->
                isAnyReady
                        ? pod.withStatus(InstanceStatus.OUT_OF_SERVICE)
                        : Termination.marked(pod.withStatus(InstanceStatus.UP));
            case NOT_READY -> pod.withStatus(InstanceStatus.DOWN);
            case STOPPED -> pod.withStatus(InstanceStatus.OUT_OF_SERVICE);
        };
    }
}
