package io.rollcall.server.feature;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.cluster.OwnStanding;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.cluster.ReceiptRelay;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.cluster.settings.SharedValue;
import io.rollcall.server.liveness.ClusterLiveness;
import io.rollcall.server.maintenance.Maintenance;
import io.rollcall.server.outages.Outages;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.platform.http.HttpPorts;
import io.rollcall.server.platform.http.NodeState;
import io.rollcall.server.platform.issuers.Issuers;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.tls.CertificateWarnings;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.restart.RestartGrace;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Feature} gets from its node. The methods of {@link NodeState}, {@link #port}, {@link #peers},
 * {@link #report}, {@link #notInEffect} and {@link #metrics} need the other features, so {@link Feature#open} must not call them yet.
 */
public interface NodeContext extends NodeState {
    Config config();

    /** Clocks, random numbers and threads. The node ends the loops and pools that a feature creates there. */
    Environment environment();

    /** All parts of the registry. */
    RegistryCore core();

    default Registry registry() {
        return core().registry();
    }

    default RegistryReader reader() {
        return core().reader();
    }

    default HeapBudget budget() {
        return core().budget();
    }

    /** The time after a restart in which the node must not report an application as missing. */
    RestartGrace grace();

    ClusterLiveness liveness();

    Outages outages();

    Maintenance maintenance();

    /** Runs the saves of the node's files, and lists those that have failed. */
    UnsavedFiles unsavedFiles();

    /** Checks whether the watchers of all nodes have received a change. */
    DeliveryTracker deliveries();

    ReceiptRelay receipts();

    OwnStanding standing();

    /** Null on a node without an access file. */
    default @Nullable AccessControl access() {
        return http().access();
    }

    /** Empty on a node without the setting {@code issuers}. */
    Optional<Issuers> issuers();

    TlsFiles tls();

    CertificateWarnings certificates();

    /** What all HTTP ports of the node share. It also creates further ones. */
    HttpPorts http();

    /** The number of the main port, once it listens. */
    int port();

    Peers peers();

    /** Builds the report of the cluster. It reads every lease, and may wait for a second. */
    ClusterReport report();

    /** Lists what the node has accepted and does not do. It reads the configuration file, and visits each persistent entry. */
    List<IneffectiveSetting> notInEffect(Predicate<Namespace> mayRead);

    /** The values of the keys that all nodes must share, by their names. */
    Map<String, SharedValue> sharedSettings();

    /** Adds the metrics of all features. */
    void metrics(MetricPage page);
}
