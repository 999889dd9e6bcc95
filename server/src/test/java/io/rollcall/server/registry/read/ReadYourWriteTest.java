package io.rollcall.server.registry.read;

import static io.rollcall.server.registry.view.ViewFixtures.inParallel;
import static io.rollcall.server.registry.view.ViewFixtures.plain;
import static io.rollcall.server.registry.view.ViewFixtures.reader;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.Instances;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that clients find their own registration in the next answer to any query, during many concurrent writes. */
class ReadYourWriteTest {
    private static final int THREADS = 4;
    private static final int ROUNDS = 150;

    private final ViewPublisher publisher = ViewFixtures.publisher();
    private final Replica replica = new Replica(
            new NodeId("a", 1),
            ReplicaSettings.DEFAULT,
            InstantSource.system(),
            () -> 0,
            new DigestKey(1, 2),
            publisher);
    private final RegistryReader reader = reader(publisher);

    @Test
    void the_next_answer_reflects_a_registration_and_a_cancel() {
        inParallel(THREADS, i -> {
            hammer("client-" + i, new Rendering(Rendering.Format.JSON, false, i % 2 == 0));
            return i;
        });
    }

    private void hammer(String id, Rendering rendering) {
        List<Query> queries = List.of(
                Query.ALL,
                Query.DELTA,
                new Query.OneApplication("APP"),
                new Query.VirtualAddress(Namespace.PUBLIC, "APP", false));
        for (int round = 0; round < ROUNDS; round++) {
            String mark = id + " round " + round + ".";
            Instance instance = Instance.of("APP", id, "host", "10.0.0.1", new Port(1, true))
                    .withMetadata(Map.of("mark", mark))
                    .withLastDirtyTimestamp(round);
            replica.register(Instances.registered(instance), RequestOrigin.CLIENT);
            Query query = queries.get(round % queries.size());
            assertThat(text(query, rendering)).contains(mark);
            if (round % 5 == 4) {
                replica.cancel(new InstanceKey("APP", id), RequestOrigin.CLIENT);
                assertThat(text(Query.ALL, rendering)).doesNotContain(mark);
            }
        }
    }

    private String text(Query query, Rendering rendering) {
        return new String(plain(reader, query, rendering), UTF_8);
    }
}
