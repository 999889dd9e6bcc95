package io.rollcall.server.registry.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.server.node.LocalNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests with records of the first release, which may contain a data centre that no Spring client can read. */
class DataCenterCorrectionTest {
    private static final String MIXED =
            "{\"@class\":\"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo\",\"name\":\"Amazon\"}";
    private static final String RIGHT =
            "{\"@class\":\"com.netflix.appinfo.AmazonInfo\",\"name\":\"Amazon\",\"metadata\":{}}";

    private static final Instance INSTANCE = Instance.of("GO", "go-1", "h", "10.0.0.1", new Port(80, true))
            .withVips(new Vips("GO", null))
            .withDataCenter(new DataCenter(DataCenter.Kind.AMAZON, "Amazon", Map.of()));

    /** The bytes that a node of the first release stored for an XML registration whose data centre has no class. */
    private static byte[] mixedMembers() {
        String right = new String(EurekaJson.statement(INSTANCE), StandardCharsets.UTF_8);
        assertThat(right).contains(RIGHT);
        return EurekaJson.utf8(right.replace(RIGHT, MIXED));
    }

    private static EncodedInstance stored(byte[] members) {
        return EncodedInstance.restored(INSTANCE.key(), members, InstanceStatus.UP, LeaseTerms.DEFAULT);
    }

    @Test
    void a_stored_entry_is_corrected_in_the_answers() {
        try (LocalNode node = new LocalNode()) {
            node.store.commitElsewhere(new Command.Register(INSTANCE.key(), stored(mixedMembers()), Expected.ANYTHING));
            node.persist(INSTANCE.withKey(new InstanceKey("LATER", "l")));

            for (String path :
                    List.of("/eureka/apps", "/eureka/apps/delta", "/eureka/apps/GO", "/eureka/apps/GO/go-1")) {
                assertRight(EurekaJson.utf8(node.json(path).toString()));
            }
        }
    }

    @Test
    void an_imported_instance_is_corrected_and_keeps_its_override() {
        SavedInstance corrected = DataCenterCorrection.of(new SavedInstance(
                INSTANCE.key(), stored(mixedMembers()), InstanceStatus.DOWN, 1, 2, 3, null, List.of(), List.of()));

        assertRight(corrected.encoded().members());
        assertThat(corrected.override()).isEqualTo(InstanceStatus.DOWN);
    }

    private static void assertRight(byte[] answer) {
        assertThat(new String(answer, StandardCharsets.UTF_8))
                .contains("com.netflix.appinfo.AmazonInfo")
                .doesNotContain("DefaultDataCenterInfo");
    }

    @Test
    void all_other_instances_stay_unchanged() {
        String likeIt = "\"dataCenterInfo\":" + MIXED;
        for (Instance other : new Instance[] {
            INSTANCE,
            INSTANCE.withDataCenter(DataCenter.MY_OWN),
            INSTANCE.withDataCenter(new DataCenter(DataCenter.Kind.PLAIN, "Netflix", Map.of())),
            INSTANCE.withMetadata(Map.of("quoted", likeIt)),
        }) {
            assertThat(DataCenterCorrection.isNeeded(EncodedInstance.of(other))).isFalse();
        }
    }
}
