package io.rollcall.server.protocol.peers;

import static io.rollcall.testkit.RawRequest.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import org.junit.jupiter.api.Test;

/** A person who knows the cluster's secret can read the answers to peers as JSON. */
class LegibleAnswersTest {
    private static final NodeId ASKING = new NodeId("looking", 7);
    private static final PeerAnswer.Root ROOT = new PeerAnswer.Root(new DigestKey(1, 2), 42);
    private static final String PATH = PeerHeaders.BASE + PeerRequest.Kind.DIGEST.path();

    @Test
    void a_peer_that_accepts_json_gets_a_signed_json_answer() throws Exception {
        try (Receiver receiver = new Receiver((kind, message) -> PeerCodec.encode(new NodeId("b", 1), 0, ROOT))) {
            HttpAnswer hello = post(
                    receiver,
                    PeerHeaders.HELLO,
                    PeerHeaders.credentials("n1", PeerProof.text(PeerProof.hello(utf8(Sender.SECRET), ASKING, "n1"))),
                    new byte[0]);
            String[] session = header(hello).split("\\.", -1);
            byte[] key = PeerProof.sessionKey(utf8(Sender.SECRET), ASKING, "n1", session[0], session[1]);
            byte[] question = PeerCodec.encode(ASKING, new PeerRequest.Digest(new DigestKey(1, 2), 41));
            byte[] code = PeerProof.request(key, session[1], 1, PATH, ASKING, "", question);

            HttpAnswer answer =
                    post(receiver, PATH, PeerHeaders.credentials(session[0], "1", PeerProof.text(code)), question);

            answer.expect(200);
            assertThat(answer.header("Content-Type")).isEqualTo("application/json");
            JsonNode json = answer.json();
            assertThat(json.toString()).contains("\"2a\"").contains("\"b@1\"");
            byte[] expected = PeerProof.answer(key, session[1], 1, 200, "", answer.body());
            assertThat(PeerProof.matches(header(answer), expected)).isTrue();
        }
    }

    private static HttpAnswer post(Receiver receiver, String path, String credentials, byte[] body) {
        return HttpTarget.at(receiver.port())
                .send(
                        "POST",
                        path,
                        body,
                        "Accept",
                        "application/json",
                        PeerHeaders.NODE,
                        ASKING.toString(),
                        PeerHeaders.AUTHORIZATION,
                        credentials);
    }

    private static String header(HttpAnswer answer) {
        return answer.header(PeerHeaders.AUTHENTICATION_INFO);
    }
}
