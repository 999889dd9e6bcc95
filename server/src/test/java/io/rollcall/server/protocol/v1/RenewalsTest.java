package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.HttpAnswer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests share a node, and each registers the instances that it needs anew. */
class RenewalsTest {
    private static final String PATH = "/api/v1/renewals";

    @AutoClose
    private static final LocalNode node = new LocalNode();

    private long secondsSinceRenewal(InstanceKey key) {
        return node.replica.leases().sinceRenewal(node.stored(key).lease()).toSeconds();
    }

    @Test
    void the_results_are_in_the_order_of_the_renewals() {
        InstanceKey one = node.register("ORDERS", "o-1");
        InstanceKey two = node.register("ORDERS", "o-2");
        node.pass(Duration.ofSeconds(20));

        HttpAnswer answer = node.post(PATH, """
                {"renewals":[{"app":"ORDERS","id":"o-1"},{"app":"ORDERS","id":"gone"},{"app":"orders","id":"o-2"}]}""");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.text()).isEqualTo("{\"results\":[{\"status\":200},{\"status\":404},{\"status\":200}]}");
        assertThat(secondsSinceRenewal(one)).isZero();
        assertThat(secondsSinceRenewal(two)).isZero();
    }

    @Test
    void a_newer_dirty_timestamp_is_answered_404_and_an_older_one_200_as_in_a_single_renewal() {
        node.register("ORDERS", "o-1");
        long dirty = LocalNode.START.toEpochMilli();
        for (long sent : new long[] {dirty - 1, dirty, dirty + 1}) {
            int single = node.put("/eureka/apps/ORDERS/o-1?lastDirtyTimestamp=" + sent)
                    .status();

            String batch = node.post(
                            PATH,
                            "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\",\"lastDirtyTimestamp\":" + sent + "}]}")
                    .text();

            assertThat(batch).isEqualTo("{\"results\":[{\"status\":" + single + "}]}");
        }
    }

    @Test
    void a_body_may_be_compressed_and_the_type_may_have_parameters() {
        node.register("ORDERS", "o-1");

        HttpAnswer answer = node.send(
                "POST",
                PATH,
                Gzip.pack("{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\"}]}"),
                "Content-Type",
                "application/json; charset=utf-8",
                "Content-Encoding",
                "gzip");

        assertThat(answer.text()).isEqualTo("{\"results\":[{\"status\":200}]}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{}",
                "{\"renewals\":null}",
                "{\"renewals\":[]",
                "{\"renewals\":[]}{}",
                "{\"renewals\":[],\"more\":1}",
                "{\"more\":1,\"renewals\":[]}",
                "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\"},null]}",
                "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\"},{\"app\":\"ORDERS\"}]}",
                "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\"},{\"id\":\"o-1\"}]}",
                "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\"},{\"app\":\"ORDERS\",\"id\":\" \"}]}",
                "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\"},{\"app\":\"ORDERS\",\"id\":1}]}",
                "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\",\"id\":\"o-1\"}]}",
                "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\",\"lastDirtyTimeStamp\":1}]}",
                "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\",\"lastDirtyTimestamp\":\"1\"}]}",
                "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\",\"lastDirtyTimestamp\":-1}]}",
                "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\",\"lastDirtyTimestamp\":1.5}]}",
                "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\",\"lastDirtyTimestamp\":99999999999999999999}]}",
            })
    void a_malformed_body_renews_nothing(String body) {
        InstanceKey key = node.register("ORDERS", "o-1");
        node.pass(Duration.ofSeconds(20));

        node.post(PATH, body).expectProblem(400);

        assertThat(secondsSinceRenewal(key)).isEqualTo(20);
    }

    @Test
    void ten_thousand_renewals_are_accepted_and_one_more_is_refused() {
        String one = "{\"app\":\"ORDERS\",\"id\":\"o-1\"}";

        node.post(PATH, renewals(Collections.nCopies(10_000, one))).expect(200);
        node.post(PATH, renewals(Collections.nCopies(10_001, one))).expectProblem(400, "more than 10000 renewals");
    }

    private static String renewals(List<String> each) {
        return "{\"renewals\":[" + String.join(",", each) + "]}";
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/plain", "application/xml", "application/jsonx"})
    void another_content_type_is_answered_415(String type) {
        node.send("POST", PATH, "{\"renewals\":[]}", "Content-Type", type).expectProblem(415);
    }

    @Test
    void no_content_type_is_answered_415() {
        node.send("POST", PATH, new byte[] {'{', '}'}).expect(415);
    }
}
