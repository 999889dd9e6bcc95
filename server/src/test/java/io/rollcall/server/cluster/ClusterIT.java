package io.rollcall.server.cluster;

import org.junit.jupiter.api.Tag;

/** Runs the tests on loopback, with proxies as links. */
@Tag("system")
class ClusterIT extends ClusterContract {
    @Override
    Network network() {
        return new ProxyNetwork();
    }
}
