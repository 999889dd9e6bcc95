package io.rollcall.server.liveness;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Expiry;
import io.rollcall.server.cluster.OwnStanding;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.liveness.crashes.ClientRequests;
import io.rollcall.server.liveness.crashes.CrashDetector;
import io.rollcall.server.liveness.crashes.PortFile;
import io.rollcall.server.liveness.crashes.SignsOfLife;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.Pauses;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.holds.SkippingViews;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Wires the probes of this node to the holds of the cluster. Thread-safe. */
public final class ClusterLiveness implements AutoCloseable {
    private final Config config;
    private final Environment environment;
    private final UnsavedFiles unsaved;
    private final ClusterHolds holds;
    private final CrashDetector crashes;
    private final Eviction eviction;
    private final Expiry expiry;
    private final SkippingViews skipping;
    private final OwnStanding standing;

    /** The homes whose instances this node probes. Confined to the thread of {@link #check}. */
    private Set<NodeId> gone = Set.of();

    /**
     * Follows the registry from now on. Create it before any instance is loaded.
     *
     * @param file empty on a node that keeps no last list
     */
    public ClusterLiveness(
            RegistryCore core,
            Config config,
            Environment environment,
            Supplier<Peers> peers,
            OwnStanding standing,
            Pauses pauses,
            Optional<HoldFile> file,
            UnsavedFiles unsaved) {
        this.config = config;
        this.environment = environment;
        this.unsaved = unsaved;
        this.expiry = core.replica().expiry();
        this.skipping = core.reader().skipping();
        this.standing = standing;
        ClientRequests requests = new ClientRequests(core.replica(), core.budget(), environment::nanos);
        core.replica().onInstanceEvent(requests);
        core.registry().onRequest(requests);
        holds = new ClusterHolds(core, config, environment, standing::isCutOff, file);
        crashes = new CrashDetector(
                config, environment, core.replica(), requests, core.registry().history(), core.reader()::holds, pauses);
        eviction = new Eviction(core, holds, standing, peers);
    }

    /** Call this before the node listens. */
    public void answerPeers() {
        eviction.answerPeers();
    }

    /** Call this after the last list is loaded, and before the node listens. */
    public void startProbes(BooleanSupplier isSynchronized) {
        PortFile ports = config.get(Keys.REMEMBER)
                ? new PortFile(config.nodeFile("ports"), environment.loop("port-file"), unsaved)
                : null;
        crashes.start(ports, isSynchronized, holds::found, holds::probed);
    }

    /** One thread must call this once a second. */
    public void check(ClusterView view) {
        holds.wake();
        skipping.setProbeInterval(crashes.probeInterval());
        Set<NodeId> before = gone;
        // A cut-off node cannot tell its own fault from that of the others.
        gone = expiry.silences().keySet().stream()
                .filter(home -> !standing.mayBeCutOff() && (before.contains(home) || !acceptsConnections(home, view)))
                .collect(Collectors.toSet());
        if (!gone.isEmpty() || !before.isEmpty()) {
            crashes.standInFor(gone);
        }
    }

    /** A paused node still accepts connections. Its instances may live where only that node can reach them. */
    private static boolean acceptsConnections(NodeId home, ClusterView view) {
        return view.peers().stream()
                .filter(peer -> peer.node().equals(Optional.of(home)))
                .anyMatch(
                        peer -> peer.link() != ClusterView.Link.DOWN || peer.cause() == PeerReply.Cause.ANSWER_TIMEOUT);
    }

    public ClusterHolds holds() {
        return holds;
    }

    public CrashDetector crashes() {
        return crashes;
    }

    public SignsOfLife signs() {
        return crashes.signs();
    }

    public Eviction eviction() {
        return eviction;
    }

    @Override
    public void close() {
        crashes.close();
    }
}
