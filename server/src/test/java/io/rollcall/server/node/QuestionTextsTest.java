package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.registry.persistent.MemoryStore;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that questions between peers keep the wire format that nodes of the last release send and expect. */
@Tag("system")
class QuestionTextsTest {
    private static final String EMPTY_DIGESTS = String.join(",", Collections.nCopies(256, "0"));

    private final Queue<byte[]> sent = new ConcurrentLinkedQueue<>();

    @AutoClose
    private final VirtualCluster cluster;

    QuestionTextsTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 2).set("fallback=dev=public");
        cluster.observeRequests((kind, request) -> {
            if (kind == PeerRequest.Kind.INQUIRY) {
                sent.add(request);
            }
        });
    }

    private List<String> questions() throws MalformedMessageException {
        List<String> texts = new ArrayList<>();
        for (byte[] request : sent) {
            var inquiry = (PeerRequest.Inquiry)
                    PeerCodec.decodeRequest(PeerRequest.Kind.INQUIRY, request).message();
            texts.add(inquiry.question());
        }
        return texts;
    }

    /** Returns what node a answers to node b. */
    private String answer(String question) throws MalformedMessageException {
        byte[] request = PeerCodec.encode(cluster.node("b").replica.self(), new PeerRequest.Inquiry(question));
        var reply = (PeerReply.Answered) cluster.member("a").answer(PeerRequest.Kind.INQUIRY, request);
        return ((PeerAnswer.Insight) PeerCodec.decodeAnswer(PeerRequest.Kind.INQUIRY, reply.answer())
                        .message())
                .answer();
    }

    private String answerOfSent(String question) throws MalformedMessageException {
        assertThat(questions()).contains(question);
        return answer(question);
    }

    @Test
    void the_questions_of_a_starting_node_travel_as_single_words() throws MalformedMessageException {
        cluster.member("a").serveAllProtocols().start();
        cluster.member("b").startWithOwnStore(MemoryStore.Fault.FAILED);
        cluster.time.pass(Duration.ofSeconds(20));

        assertThat(answerOfSent("knows-registry")).isEqualTo("NEW");
        assertThat(answerOfSent("ready-with-entries")).isEqualTo("NO_ENTRIES");
        assertThat(answer("nacos-connections")).isEqualTo("0");
        assertThat(answer("nacos-hand-over 10.0.0.1:80 DEV/ORDERS")).isEqualTo("0");
        assertThat(answer("nacos-reconnecting")).isEqualTo("STARTING");
        for (String unknown : List.of("", "later-question 1", "history-of {", "callers-of")) {
            assertThat(answer(unknown)).as(unknown).isEmpty();
        }
    }

    @Test
    void this_test_and_the_manual_have_each_question_that_a_node_answers(@TempDir Path folder) throws IOException {
        cluster.member("a").linkToRemotes(VirtualNode.Link.CUT);
        LocalNode node = cluster.member("a")
                .serveAllProtocols()
                .set("access.file=" + new AccessList(folder).add("ops", "admin").path())
                .set("remotes=west=http://127.0.0.1:" + Ports.refusing())
                .start();
        Set<String> handled = node.node.peers().questions().names();

        assertThat(found("../docs/internals/replication.md", "(?m)^\\| `([a-z{-]+)` \\| `[A-Z]"))
                .containsExactlyInAnyOrderElementsOf(handled);
        assertThat(found(
                        "src/test/java/io/rollcall/server/node/QuestionTextsTest.java",
                        "answer(?:OfSent)?\\(\\s*\"([a-z{-]+)"))
                .hasSameElementsAs(handled);
    }

    private static List<String> found(String file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(Path.of(file)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void what_a_later_release_adds_to_a_text_is_skipped() throws MalformedMessageException {
        cluster.start().time.pass(Duration.ofSeconds(5));

        assertThat(answer("ready-with-entries later")).isEqualTo("NO_ENTRIES");
        assertThat(answer("drain-confirmed 1f\nlater")).isEqualTo("0");
        assertThat(answer("watch-receipts 3f2b8c1e-7a54-4d09-9c66-0e1d5b7a2f48\nlater"))
                .isEqualTo("1");
        assertThat(answer("history-of {\"app\":\"A\",\"id\":\"1\",\"later\":[1]}"))
                .startsWith("{\"node\":\"a\",");
        answer("outage-news absent ORDERS 1000 60 50 0 900 later");
        assertThat(answer("outage-end retired ORDERS " + cluster.time.millis() + " later"))
                .isEqualTo("RETIRED");
        assertThat(TextCodec.COUNT.decode("3\nlater")).contains(3);
        assertThat(TextCodec.ofNames(PeerRequest.Kind.class).decode("PULL\nlater"))
                .contains(PeerRequest.Kind.PULL);
    }

    @Test
    void settings_travel_as_one_line_for_each_shared_key() throws MalformedMessageException {
        cluster.start();

        // A changed digest would make two releases report a difference.
        assertThat(answer("settings b").lines())
                .startsWith("a")
                .contains("value fallback dev%3Dpublic sha256=5fedb9a86a14a667");
    }

    @Test
    void an_eviction_travels_as_json_and_is_confirmed_with_the_same_text() throws MalformedMessageException {
        cluster.start();
        String eviction = "{\"namespaces\":[\"dev\"],\"silentNodes\":true}";

        assertThat(answer("evict-held " + eviction)).isEqualTo(eviction);
    }

    @Test
    void the_copy_of_a_remote_travels_as_an_age_and_pages() throws MalformedMessageException {
        try (LocalNode west = new LocalNode()) {
            west.register("ORDERS", "o-1");
            cluster.member("a").linkToRemotes(VirtualNode.Link.OPEN);
            cluster.member("b").linkToRemotes(VirtualNode.Link.CUT);
            cluster.set("remotes=west=" + west.url()).start().time.pass(Duration.ofSeconds(5));

            assertThat(answerOfSent("remote-copy west")).matches("\\d+ current");
            assertThat(answerOfSent("remote-copy west a 0 " + EMPTY_DIGESTS))
                    .startsWith("256 14\n{\"instance\":{")
                    .contains("\"app\":\"ORDERS\"")
                    .hasLineCount(2);
            assertThat(answer("remote-copy west b 0 " + EMPTY_DIGESTS)).isEmpty();
            assertThat(answer("remote-copy west a 0 0,0")).isEmpty();
            assertThat(answer("remote-copy west\nlater")).matches("\\d+ current");
            assertThat(answer("remote-copy east")).isEmpty();
        }
    }

    @Test
    void the_questions_of_drains_are_answered_with_counts() throws MalformedMessageException {
        cluster.start();
        String receipt = "3f2b8c1e-7a54-4d09-9c66-0e1d5b7a2f48";

        assertThat(answer("drain-confirmed 1f")).isEqualTo("0");
        assertThat(answer("pollers NONE x")).isEqualTo("UNKNOWN");
        assertThat(answer("pollers SOME x")).isEqualTo("NONE");
        assertThat(answer("pollers UNKNOWN x")).isEqualTo("UNKNOWN");
        assertThat(answer("watch-receipts " + receipt + "," + receipt)).isEqualTo("2");
    }

    @Test
    void outages_travel_as_lines() throws MalformedMessageException {
        cluster.start().time.pass(Duration.ofSeconds(5));
        String absence = "absent DEV%2FORDERS 1000 60 50 30 900 MY+SHOP\n";

        assertThat(answer("outages")).isEqualTo("none");
        assertThat(answer("outage-news absent BROKEN x x x x x")).isEmpty();
        assertThat(answer("outage-news later kind\nended CART 1\n" + absence)).isEmpty();
        assertThat(answerOfSent("outages")).isEqualTo("absent DEV%2FORDERS 1000 60 50 0 900\n");

        cluster.node("b").post("/ns/dev/api/v1/applications/orders/retire", "").expect(200);
        String retired = "retired DEV%2FORDERS " + cluster.time.millis() + "\n";
        assertThat(answerOfSent("outage-end " + retired)).isEqualTo("RETIRED");
        assertThat(answer("outages")).isEqualTo(retired);
    }

    @Test
    void logouts_travel_as_lines(@TempDir Path folder) throws MalformedMessageException {
        cluster.set("access.file=" + new AccessList(folder).add("ops", "admin").path())
                .start();

        assertThat(answer("logouts rows\n0123456789abcdef 99999999999\nlater kind\n"))
                .isEqualTo("rows\n0123456789abcdef 99999999999\n");
    }

    @Test
    void lasting_drains_travel_as_a_checksum_and_lines() throws MalformedMessageException {
        cluster.start();
        String row = "\nweb-3 * 1000 9223372036854775807 anna new+disk";

        assertThat(answer("host-drains 1\nweb-3 broken")).isEmpty();
        assertThat(answerOfSent("host-drains 0")).isEqualTo("0");
        assertThat(answer("host-drains 1" + row)).isEqualTo("-8310805473108081907" + row);
    }

    @Test
    void maintenance_rules_travel_as_lines_with_a_selector_and_a_baseline() throws MalformedMessageException {
        cluster.start();
        String row =
                "\napp+ORDERS+metadata.color+blue dev 1000 9223372036854775807 anna v2 DEV%252FORDERS+2+0+900 0 later";

        assertThat(answer("maintenance 1\nweb-3 public 1000 2000 anna new+disk"))
                .isEmpty();
        assertThat(answerOfSent("maintenance 0")).isEqualTo("0");
        assertThat(answer("maintenance 1" + row)).isEqualTo("-6681483610930441720" + row);
        assertThat(
                        answer(
                                "maintenance-state {\"rules\":[{\"conditions\":{\"app\":\"ORDERS\",\"metadata.color\":\"blue\"},"
                                        + "\"namespace\":\"dev\"}],\"entries\":[{\"app\":\"DB\",\"id\":\"1\"}],\"withinMillis\":5}"))
                .isEqualTo("{\"activations\":[" + cluster.time.millis() + "],\"passed\":[]}");
        assertThat(answer(
                        "signs-of-life {\"processes\":[{\"key\":{\"app\":\"SHOP\",\"id\":\"1\"},\"process\":7,\"dirty\":9}],"
                                + "\"withinMillis\":5}"))
                .isEqualTo("{\"instances\":[]}");
    }

    @Test
    void the_questions_of_operators_travel_as_json() throws MalformedMessageException {
        LocalNode b = cluster.start().node("b");
        b.get("/ns/dev/api/v1/applications/orders/callers").expect(200);
        b.get("/ns/dev/api/v1/applications/orders/peer-history?id=o-1").expect(200);
        b.get("/page/nodes").expect(200);

        assertThat(answerOfSent("callers-of DEV/ORDERS")).startsWith("{\"callers\":[],\"wholeList\":{},");
        assertThat(answerOfSent("history-of {\"app\":\"DEV/ORDERS\",\"id\":\"o-1\",\"showsAuthors\":true}"))
                .startsWith("{\"node\":\"a\",");
        assertThat(answerOfSent(
                        "{\"topic\":\"GLANCE\",\"namespace\":\"public\",\"app\":\"\",\"ids\":[],\"filter\":\"\","
                                + "\"showsAuthors\":true}"))
                .startsWith("{\"node\":\"a\",\"glance\":{");
    }
}
