package io.rollcall.client.internal.http;

import static io.rollcall.client.wire.EurekaJson.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.Drained;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.client.wire.MalformedDocumentException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reading Rollcall's own JSON: valid documents, unknown fields, and invalid documents. */
class RollcallJsonTest {
    private static final String ONE = """
            {"instanceId":"o-1","app":"ORDERS","hostName":"h","ipAddr":"10.0.0.1","status":"UP",
             "dataCenterInfo":{"@class":"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo","name":"MyOwn"},"newField":{"a":[1]}}""";

    private static final String UNUSABLE = "{\"instanceId\":\"o-2\",\"app\":\"ORDERS\",\"port\":7}";

    @Test
    void a_part_of_a_snapshot_has_instances_and_a_completion_flag() {
        WatchSignal.Snapshot part = RollcallJson.readSnapshot(
                utf8("{\"more\":{},\"instances\":[" + ONE + "," + UNUSABLE + "],\"complete\":true}"), null);
        assertThat(part.complete()).isTrue();
        assertThat(part.instances()).extracting(one -> one.key().toString()).containsExactly("ORDERS/o-1");
        assertThat(RollcallJson.readSnapshot(utf8("{\"complete\":false}"), null).instances())
                .isEmpty();
    }

    @Test
    void a_change_has_the_new_state_or_a_removal() {
        WatchSignal.Changes part = RollcallJson.readChanges(
                utf8("{\"changes\":[{\"instance\":" + ONE
                        + ",\"action\":\"ADDED\"},{\"action\":\"DELETED\",\"app\":\"orders\",\"id\":\"o-9\"},"
                        + "{\"action\":\"DELETED\",\"instance\":" + UNUSABLE + "},{\"action\":\"DELETED\",\"instance\":"
                        + ONE
                        + "},{\"action\":\"RENAMED\",\"x\":[{}]},"
                        + "{\"action\":\"MODIFIED\",\"instance\":" + UNUSABLE + "}],\"later\":1}"),
                null);
        assertThat(part.complete()).isTrue();
        List<InstanceUpdate> updates = part.updates();
        assertThat(updates).hasSize(3);
        assertThat(updates.get(0)).isInstanceOf(InstanceUpdate.Shown.class);
        assertThat(updates.get(1)).isEqualTo(new InstanceUpdate.Gone(new InstanceKey("ORDERS", "o-9")));
        assertThat(updates.get(2)).isEqualTo(new InstanceUpdate.Gone(new InstanceKey("ORDERS", "o-1")));
    }

    @Test
    void changes_can_be_incomplete() {
        assertThat(RollcallJson.readChanges(utf8("{\"complete\":false,\"changes\":[]}"), null)
                        .complete())
                .isFalse();
    }

    @Test
    void the_bye_event_and_the_answer_to_a_drain_are_read() {
        assertThat(RollcallJson.readWhy(utf8("{\"why\":\"closing\\ndown\",\"x\":1}")))
                .isEqualTo("closing?down");
        assertThat(RollcallJson.readWhy(utf8("{}"))).isEmpty();
        assertThat(RollcallJson.readDrained(utf8("""
                        {"complete":false,"watchers":7,"behind":1,"pollers":2,"slowestPollMillis":30500,"later":{},"nodes":[
                         {"name":"a","state":"TOLD","watchers":7},{"name":"b","state":"UNANSWERED"}]}""")))
                .isEqualTo(new Drained(7, 1, 2, Duration.ofMillis(30_500), false));
    }

    @Test
    void invalid_documents_are_rejected() {
        for (String json :
                List.of("", "[]", "{", "{\"complete\":1}", "{\"instances\":[1],\"complete\":true}", "{} {}")) {
            assertThatThrownBy(() -> RollcallJson.readSnapshot(utf8(json), null))
                    .as(json)
                    .isInstanceOf(MalformedDocumentException.class);
        }
        for (String json : List.of(
                "{}",
                "{\"changes\":[{\"action\":\"ADDED\"}]}",
                "{\"changes\":[{\"action\":\"DELETED\",\"app\":\"A\"}]}",
                "{\"changes\":[7]}",
                "{\"changes\":7}")) {
            assertThatThrownBy(() -> RollcallJson.readChanges(utf8(json), null))
                    .as(json)
                    .isInstanceOf(MalformedDocumentException.class);
        }
        for (String json : List.of(
                "{\"watchers\":1}", "{\"complete\":true,\"nodes\":3}", "{\"complete\":true,\"watchers\":\"x\"}")) {
            assertThatThrownBy(() -> RollcallJson.readDrained(utf8(json)))
                    .as(json)
                    .isInstanceOf(MalformedDocumentException.class);
        }
    }
}
