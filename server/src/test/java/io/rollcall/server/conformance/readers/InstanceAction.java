package io.rollcall.server.conformance.readers;

import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.network.PortConnector.Result;
import io.rollcall.testkit.HttpAnswer;

/** What applications and the operator do to a random instance, with and without faults. */
enum InstanceAction {
    /** The instance cancels, and another one starts. */
    REPLACE {
        @Override
        void run(FaultRun run, InstanceWriter writer) {
            cancel(run, writer);
            run.start(writer.kind, run.anyNode());
        }
    },

    /** The instance cancels, and a new process takes its id. If the old drain may survive, the process takes a new id. */
    RESTART {
        @Override
        void run(FaultRun run, InstanceWriter writer) {
            if (cancel(run, writer) && run.truth.isAnyDrainKnown(writer, run.runningNodes())) {
                run.start(writer.kind, run.anyNode(), writer.address);
            } else {
                run.start(writer.kind, run.anyNode());
            }
        }
    },

    /** The instance dies, and another one starts. */
    CRASH {
        @Override
        void run(FaultRun run, InstanceWriter writer) {
            if (run.takeCrash()) {
                run.crashInAnyWay(writer);
                run.start(writer.kind, run.anyNode());
            }
        }
    },

    /** The operator drains the instance, unless one of its kind is drained already. */
    DRAIN {
        @Override
        void run(FaultRun run, InstanceWriter writer) {
            if (run.writers().stream().noneMatch(other -> other.kind == writer.kind && run.truth.isDrained(other))) {
                drain(run, writer);
            }
        }
    },

    UPDATE {
        @Override
        void run(FaultRun run, InstanceWriter writer) {
            run.cluster.note(writer + " registers with new metadata");
            writer.register();
        }
    },

    DISCONNECT {
        @Override
        void run(FaultRun run, InstanceWriter writer) {
            run.cluster.note(writer + " loses its connection");
            writer.disconnect();
        }
    };

    abstract void run(FaultRun run, InstanceWriter writer);

    /** Returns whether a node has confirmed the cancel. */
    private static boolean cancel(FaultRun run, InstanceWriter writer) {
        if (writer.hasUnreadRequests() && !run.takeUndoneCancel()) {
            run.cluster.note(writer + " hangs up on the paused node");
            writer.abandonUnreadRequests();
        }
        run.remove(writer, "cancels");
        boolean isConfirmed = writer.cancel();
        run.ports.set(writer.address, Result.REFUSED);
        if (isConfirmed) {
            run.truth.cancelled(writer, run.runningNodes());
        } else {
            run.truth.died(writer, writer.staysSeconds());
        }
        return isConfirmed;
    }

    /**
     * Takes an instance out of service at any node, by an override or by the weight 0. The route of a drain would also
     * wait for the clock.
     */
    static void drain(FaultRun run, InstanceWriter writer) {
        VirtualNode node = run.anyNode();
        boolean byWeight = writer.address.hashCode() % 2 == 0;
        if (node.isRunning()
                && (byWeight
                                ? setWeightZero(node, writer)
                                : node.send("PUT " + writer.path() + "/override?status=OUT_OF_SERVICE"))
                        .isGood()) {
            run.cluster.note(writer + (byWeight ? " gets the weight 0 at " : " is drained at ") + node);
            run.truth.drained(writer, node);
        }
    }

    private static HttpAnswer setWeightZero(VirtualNode node, InstanceWriter writer) {
        String path = writer.path().replaceFirst("/instances/([^/]+)/", "/applications/$1/values?id=");
        return node.send(node.port, VirtualNode.request("PATCH " + path, "{\"weight\":0}"));
    }
}
