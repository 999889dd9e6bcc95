package io.rollcall.server.system.ephemeral;

import io.rollcall.server.process.ClusterNetwork;
import io.rollcall.server.process.ProxyNetwork;
import org.junit.jupiter.api.Tag;

/** Runs the tests on loopback, with proxies as links. */
@Tag("system")
class ClusterIT extends ClusterContract {
    @Override
    ClusterNetwork network() {
        return new ProxyNetwork();
    }
}
