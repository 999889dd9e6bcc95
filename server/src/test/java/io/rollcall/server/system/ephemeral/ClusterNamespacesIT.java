package io.rollcall.server.system.ephemeral;

import io.rollcall.server.process.ClusterNetwork;
import io.rollcall.server.process.NamespaceNetwork;
import io.rollcall.testkit.LongRun;
import org.junit.jupiter.api.Tag;

/** Runs the tests on Linux network namespaces with packet loss. */
@Tag("system")
@LongRun
class ClusterNamespacesIT extends ClusterContract {

    @Override
    ClusterNetwork network() {
        return new NamespaceNetwork();
    }
}
