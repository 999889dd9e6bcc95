package io.rollcall.server.diagnosis.callers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.CallersDocument;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.watch.CallerTable.Interest;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterCallersTest {
    private static NodeCallers calledBy(int applications) {
        Interest read = Interest.of(Namespace.PUBLIC, "orders", InetAddress.getLoopbackAddress(), null, "Eureka");
        InstanceCounts counts = new InstanceCounts();
        for (int number = 0; number < applications; number++) {
            counts.add("APP-" + number, read, null);
        }
        return new NodeCallers(
                List.of(),
                Map.of(),
                false,
                false,
                false,
                new NodeCallers.Dependencies(counts.atNode(), List.of(), counts.isCut()));
    }

    @Test
    void a_node_limits_the_names_in_its_answer_and_says_so() {
        CallersDocument all = new ClusterCallers(
                        "a", calledBy(NodeCallers.MOST + 1), new PeerAnswers<>(Map.of(), List.of(), List.of()))
                .document(new StoredName("ORDERS"), null);

        assertThat(all.calledBy()).hasSize(NodeCallers.MOST);
        assertThat(all.gaps()).containsExactly("Node a has too many clients to count all by application.");
    }
}
