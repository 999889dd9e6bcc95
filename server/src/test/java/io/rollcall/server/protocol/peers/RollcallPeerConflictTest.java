package io.rollcall.server.protocol.peers;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static io.rollcall.server.protocol.peers.OddCluster.DIRTY;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerAnswer.Forwarded.Result;
import io.rollcall.replication.wire.PeerRequest;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client renews at node n. WireMock plays the instance's home, and answers the forwarded renewal with 404, 409 or a fault. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RollcallPeerConflictTest {
    private static final String FORWARD = PeerHeaders.BASE + "forward";

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private OddCluster nodes;

    private Map<String, Long> before = Map.of();
    private long failuresBefore;
    private int tests;
    private String id = "";

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        nodes = new OddCluster(folder, sending -> sending);
    }

    @BeforeEach
    void settle() {
        nodes.behave();
        nodes.settle();
        before = nodes.counters();
        failuresBefore = nodes.failures(PeerRequest.Kind.FORWARD);
        id = "shop-" + ++tests + "x";
        nodes.registerAtOdd(id);
    }

    private long counted(String name) {
        return nodes.counters().getOrDefault(name, 0L) - before.getOrDefault(name, 0L);
    }

    private void assertCounted(String name, long times) {
        assertThat(counted(name)).as(name).isEqualTo(times);
    }

    /** Waits until node n reports the failed request, which must not count for the next test. */
    private void awaitFailure() {
        nodes.time.passUntil("the request has failed", () -> nodes.failures(PeerRequest.Kind.FORWARD) > failuresBefore);
    }

    private void answers(ResponseDefinitionBuilder answer) {
        nodes.mock.stubFor(post(urlEqualTo(FORWARD)).willReturn(answer));
    }

    private void answers(Result... results) {
        answers(aResponse().withBody(nodes.encoded(new PeerAnswer.Forwarded(List.of(results)))));
    }

    private void assertTakenOver(String taken, String said) {
        nodes.time.passUntil("node n is the home of " + taken, () -> nodes.isHome(nodes.node, taken));
        assertThat(OddCluster.said(nodes.node.find("SHOP", taken))).isEqualTo(said);
        nodes.time.passUntil(
                "everybody knows",
                () -> nodes.oddRecord(taken).version().home().name().equals("n"));
        nodes.awaitSaid(nodes.healthy, taken, said);
        assertThat(nodes.isHome(nodes.healthy, taken)).isFalse();
    }

    @Test
    void a_renewal_is_forwarded_and_the_home_stays() {
        nodes.renewAtNode(id);

        nodes.time.passUntil(() -> counted("forward.renewed") == 1);
        assertThat(nodes.isHome(nodes.node, id)).isFalse();
        assertThat(nodes.signing.messages)
                .filteredOn(message -> message.kind() == PeerRequest.Kind.FORWARD)
                .filteredOn(message -> new String(message.bytes(), ISO_8859_1).contains(id))
                .hasSize(1);
        assertThat(nodes.oddRecord(id).version().epoch()).isZero();
    }

    @Test
    void at_404_the_instance_is_registered_again_here() {
        answers(new Result.NotFound());

        nodes.renewAtNode(id);

        assertTakenOver(id, "first");
        assertCounted("forward.unknown", 1);
        assertCounted("takeover.unknown", 1);
    }

    @Test
    void at_409_with_a_newer_copy_that_copy_is_pulled_back_complete() {
        nodes.muteOdd();
        nodes.odd.register(OddCluster.instance(id, DIRTY + 1_000, "second"), RequestOrigin.CLIENT);
        // The home answers this if its push to n was lost.
        answers(new Result.Conflict(nodes.oddRecord(id)));

        nodes.renewAtNode(id);

        nodes.awaitSaid(nodes.node, id, "second");
        nodes.unmuteOdd();
        assertTakenOver(id, "second");
        assertCounted("forward.newer", 1);
        assertCounted("takeover.newer", 1);
        assertThat(history()).contains("had a newer copy at a peer");
    }

    private String history() {
        return nodes.node.get("/page/changes?filter=" + id).text();
    }

    @Test
    void at_409_with_an_older_copy_the_local_copy_stays() {
        InstanceRecord old = nodes.oddRecord(id);
        nodes.odd.register(OddCluster.instance(id, DIRTY + 1_000, "second"), RequestOrigin.CLIENT);
        nodes.awaitSaid(nodes.node, id, "second");
        answers(new Result.Conflict(old));

        nodes.renewAtNode(id);

        assertTakenOver(id, "second");
        assertCounted("forward.newer", 1);
    }

    @Test
    void at_409_with_an_equal_copy_the_local_copy_stays() {
        answers(new Result.Conflict(nodes.oddRecord(id)));

        nodes.renewAtNode(id);

        assertTakenOver(id, "first");
        assertCounted("forward.newer", 1);
        assertThat(history()).contains(id).doesNotContain("newer copy");
    }

    @Test
    void at_409_with_another_instance_both_instances_end_correct() {
        EncodedInstance said = EncodedInstance.of(
                OddCluster.instance(id + "-stray", DIRTY, "stray").instance());
        NodeId before = nodes.odd.self();
        Version version = new Version(DIRTY, DIRTY, false, 0, false, said.contentHash(), before);
        InstanceKey key = OddCluster.key(id + "-stray");
        InstanceRecord stray = new InstanceRecord(key, version, said, null, new Dot(before, 1_000));
        answers(new Result.Conflict(stray));

        nodes.renewAtNode(id);

        assertTakenOver(id, "first");
        nodes.awaitSaid(nodes.node, id + "-stray", "stray");
        // A digest round brings this record to the odd node, which is named as its writer but does not know the write.
        // It therefore writes all its records again in the next epoch. Trigger that here, so that it does not happen
        // during another test.
        nodes.odd.peering().runLocked(parts -> parts.streams.merge(List.of(stray)));
        assertThat(nodes.odd.self().incarnation()).isGreaterThan(before.incarnation());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void results_that_do_not_match_the_number_of_renewals_are_ignored(int results) {
        nodes.registerAtOdd(id + "-too");
        answers(Collections.nCopies(results, (Result) new Result.Renewed()).toArray(Result[]::new));

        nodes.node
                .post(
                        "/api/v1/renewals",
                        "{\"renewals\":[{\"app\":\"SHOP\",\"id\":\"ID\"},{\"app\":\"SHOP\",\"id\":\"ID-too\"}]}"
                                .replace("ID", id))
                .expect(200);

        assertTakenOver(id, "first");
        assertTakenOver(id + "-too", "first");
        assertCounted("takeover.unanswered", 2);
        assertCounted("forward.renewed", 0);
    }

    @Test
    void an_answer_of_another_kind_counts_as_no_answer() {
        answers(aResponse().withBody(nodes.encoded(new PeerAnswer.Taken(List.of()))));

        nodes.renewAtNode(id);

        assertTakenOver(id, "first");
        assertCounted("takeover.unanswered", 1);
        awaitFailure();
    }

    @ParameterizedTest
    @EnumSource(Misbehaviour.class)
    void the_receiving_node_takes_the_instance_over_if_the_home_cannot_answer(Misbehaviour misbehaviour) {
        nodes.misbehave(FORWARD, misbehaviour);

        nodes.renewAtNode(id);
        nodes.assertHealthyStaysFast();

        assertTakenOver(id, "first");
        assertCounted("takeover.unanswered", 1);
        assertCounted("forward.renewed", 0);
        awaitFailure();
    }
}
