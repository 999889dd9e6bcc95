package io.rollcall.server.protocol.consul;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.restart.RestartGrace;
import io.rollcall.server.registry.view.changes.ChangeFeed;
import java.util.List;

/** The catalog of one node. */
final class CatalogServer implements Feature.Part {

    private final Catalog catalog;
    private final BlockingQueries blocking;

    private final List<Object> routes;
    private final ChangeFeed.Subscription subscription;

    private CatalogServer(NodeContext node) {
        RestartGrace grace = node.grace().protect("consul", node.config().needsTls() ? "https" : "http");
        catalog = new Catalog(node.reader());
        blocking = new BlockingQueries(catalog, node.environment().loop("catalog"));
        CatalogResource resource = new CatalogResource(node, catalog, blocking, grace);
        routes = List.of(
                resource,
                new CachedReads.Names(resource),
                new CachedReads.Instances(resource),
                new CachedReads.InstancesWithChecks(resource),
                new AgentResource(node.config().get(Keys.NAME), node.reader()));
        subscription = node.reader().changes().subscribe(key -> blocking.changed());
    }

    /** The return type keeps the JVM from loading this class when it verifies {@link ConsulFeature}. */
    static Feature.Part of(NodeContext node) {
        return new CatalogServer(node);
    }

    @Override
    public List<?> routes() {
        return routes;
    }

    @Override
    public void metrics(MetricPage page) {
        page.gauge("registry_consul_blocking_queries", "Open blocking queries of the Consul catalog")
                .add(blocking.waiting());
        page.counter("registry_consul_renderings_total", "Consul catalog responses that were not cached")
                .add(catalog.renderings());
    }

    @Override
    public void stopping() {
        blocking.stop();
    }

    @Override
    public void close() {
        subscription.close();
    }
}
