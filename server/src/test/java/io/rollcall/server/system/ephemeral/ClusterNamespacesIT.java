package io.rollcall.server.system.ephemeral;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rollcall.server.process.ClusterNetwork;
import io.rollcall.server.process.NamespaceNetwork;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the tests on Linux network namespaces with packet loss. {@code mvn verify -pl server -am -Pnamespaces}. */
@Tag("system")
class ClusterNamespacesIT extends ClusterContract {
    @BeforeAll
    static void requireNamespaces() {
        Optional<String> missing = NamespaceNetwork.missing();
        missing.ifPresent(why -> System.out.println("ClusterNamespacesIT is skipped: " + why));
        assumeTrue(missing.isEmpty(), "no network namespaces");
    }

    @Override
    ClusterNetwork network() {
        return new NamespaceNetwork();
    }
}
