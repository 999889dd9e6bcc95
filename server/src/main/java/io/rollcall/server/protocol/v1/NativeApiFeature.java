package io.rollcall.server.protocol.v1;

import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.Feature;
import io.rollcall.server.protocol.NodeContext;

/** The native API below {@code /api/v1} and the health probes. */
public final class NativeApiFeature implements Feature {
    @Override
    public Part open(NodeContext node) {
        return Part.of(NativeApi.endpoints(
                node.config(),
                node.registry(),
                node.core().entries(),
                node.reader(),
                node.core().watches(),
                node.deliveries(),
                node.environment().wall(),
                node,
                node::report,
                node.access(),
                node.http().workers().executor(WorkerPool.LONG_POLLS)));
    }
}
