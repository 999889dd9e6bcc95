package io.rollcall.server.registry.format;

import static io.rollcall.server.registry.view.ViewFixtures.plain;
import static io.rollcall.server.registry.view.ViewFixtures.reader;
import static io.rollcall.server.registry.view.ViewFixtures.shown;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests with records of the first release, which may contain a data centre that no Spring client can read. */
class DataCenterCorrectionTest {
    private static final String MIXED =
            "{\"@class\":\"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo\",\"name\":\"Amazon\"}";
    private static final String RIGHT =
            "{\"@class\":\"com.netflix.appinfo.AmazonInfo\",\"name\":\"Amazon\",\"metadata\":{}}";

    private static final Instance INSTANCE = Instance.of("GO", "go-1", "h", "10.0.0.1", new Port(80, true))
            .withDataCenter(new DataCenter(DataCenter.Kind.AMAZON, "Amazon", Map.of()));

    /** The bytes that a node of the first release stored for an XML registration whose data centre has no class. */
    private static byte[] mixedMembers() {
        String right = new String(EurekaJson.statement(INSTANCE), StandardCharsets.UTF_8);
        assertThat(right).contains(RIGHT);
        return EurekaJson.utf8(right.replace(RIGHT, MIXED));
    }

    private static LiveInstance live(EncodedInstance encoded) {
        LiveInstance like = shown("GO", "go-1", InstanceStatus.UP);
        return new LiveInstance(
                INSTANCE.key(),
                InstanceKind.EPHEMERAL,
                encoded,
                InstanceStatus.UP,
                InstanceStatus.UNKNOWN,
                like.lease(),
                1,
                ActionType.ADDED);
    }

    @Test
    void a_mixed_data_centre_is_corrected_in_every_answer_but_not_in_the_stored_record() {
        byte[] members = mixedMembers();
        EncodedInstance encoded =
                EncodedInstance.restored(INSTANCE.key(), members, InstanceStatus.UP, LeaseTerms.DEFAULT);
        LiveInstance shown = live(encoded);
        ViewPublisher publisher = ViewFixtures.publisher();
        publisher.changed(shown);
        RegistryReader reader = reader(publisher);

        assertThat(encoded.members()).isSameAs(members);
        for (Query query : new Query[] {Query.ALL, Query.DELTA, new Query.OneApplication("GO")}) {
            for (Rendering.Format format : Rendering.Format.values()) {
                for (boolean compact : new boolean[] {false, true}) {
                    for (boolean gzip : new boolean[] {false, true}) {
                        assertRight(plain(reader, query, new Rendering(format, compact, gzip)));
                    }
                }
            }
        }
        assertRight(reader.eureka().entity(shown));
        assertRight(reader.eureka().instance(shown, Rendering.Format.JSON));
        assertRight(reader.eureka().instance(shown, Rendering.Format.XML));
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
            LiveInstance shown = live(EncodedInstance.of(other));

            assertThat(DataCenterCorrection.of(shown)).isSameAs(shown);
        }
    }

    @Test
    void a_mixed_data_centre_is_found_at_any_position() {
        String members = new String(mixedMembers(), StandardCharsets.UTF_8);
        for (int length = 0; length < 300; length++) {
            String longer = members.replace("\"hostName\":\"h\"", "\"hostName\":\"" + "h".repeat(length + 1) + "\"");
            EncodedInstance encoded = EncodedInstance.restored(
                    INSTANCE.key(), EurekaJson.utf8(longer), InstanceStatus.UP, LeaseTerms.DEFAULT);

            assertRight(DataCenterCorrection.of(live(encoded)).encoded().members());
        }
    }
}
