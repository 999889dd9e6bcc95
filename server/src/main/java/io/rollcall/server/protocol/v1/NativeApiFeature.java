package io.rollcall.server.protocol.v1;

import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.Feature;
import io.rollcall.server.protocol.NodeContext;
import io.rollcall.server.protocol.v1.page.PageResource;
import java.util.ArrayList;
import java.util.List;

/** The native API below {@code /api/v1}, the health probes and the page. */
public final class NativeApiFeature implements Feature {
    @Override
    public Part open(NodeContext node) {
        List<Object> routes = new ArrayList<>(NativeApi.endpoints(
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
        routes.add(new PageResource(node.registry(), node.reader()));
        return Part.of(routes);
    }
}
