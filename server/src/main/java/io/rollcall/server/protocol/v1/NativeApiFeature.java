package io.rollcall.server.protocol.v1;

import io.rollcall.server.diagnosis.callers.CallerSurvey;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.v1.operators.CallersResource;
import io.rollcall.server.protocol.v1.operators.EvictionResource;
import io.rollcall.server.protocol.v1.operators.HostsResource;
import io.rollcall.server.protocol.v1.operators.MaintenanceResource;
import io.rollcall.server.protocol.v1.operators.OutageResource;
import io.rollcall.server.protocol.v1.operators.RetirementResource;
import io.rollcall.server.protocol.v1.operators.SelectionResource;
import io.rollcall.server.protocol.v1.signin.SignInResource;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.view.RegistryView.Part;
import java.time.InstantSource;
import java.util.List;

/** The native API below {@code /api/v1} and the health probes. */
public final class NativeApiFeature implements Feature {
    static final String BASE = "api/v1";

    @Override
    public Part open(NodeContext node) {
        Registry registry = node.registry();
        RegistryReader reader = node.reader();
        InstantSource wall = node.environment().wall();
        AccessControl access = node.access();
        String name = node.config().get(Keys.NAME);
        HistoryResource history = new HistoryResource(registry, name);
        PeerHistoryResource peerHistory = new PeerHistoryResource(node, history);
        List<?> routes = List.of(
                new NativeInstanceResource(registry, new InstanceResponses(node), wall, node.deliveries(), node),
                history,
                peerHistory,
                new OutageResource(node),
                new AddressesResource(node),
                new RenewalsResource(registry),
                new WatchResource(
                        node.core().watches(),
                        node.standing(),
                        node.receipts(),
                        node.http().workers().executor(WorkerPool.LONG_POLLS)),
                new OverviewResource(node, reader, history),
                new CallersResource(node),
                new ValuesResource(registry, reader),
                new ProtectionResource(registry),
                new EvictionResource(node),
                new RetirementResource(node),
                new SelectionResource(node),
                new HostsResource(node),
                new MaintenanceResource(node),
                new VerdictsResource(node.outages().verdicts(), reader),
                new VerdictsResource.OfApplication(node.outages().verdicts()),
                new RaftResource(node.core().entries()),
                new BackupResource(
                        registry, node.core().entries(), reader.pins().all(), wall, node),
                new ClusterResource(node),
                new NamespacesResource(reader),
                new IdentityResource(),
                new SignInResource(node),
                new VersionResource(name),
                new OpenApiResource(),
                new HealthResource(node, access == null || access.admitsAnonymous()));
        return new Part() {
            @Override
            public List<?> routes() {
                return routes;
            }

            @Override
            public void start() {
                new CallerSurvey(node).answerPeers();
                node.peers().questions().answer(PeerHistoryResource.QUESTION, peerHistory::answer);
            }
        };
    }
}
