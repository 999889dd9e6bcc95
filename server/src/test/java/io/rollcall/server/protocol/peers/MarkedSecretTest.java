package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.wire.PeerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes whose secret file begins with a byte order mark, in a cluster where some nodes still treat the mark as a part
 * of the secret.
 */
class MarkedSecretTest {
    private static final String SECRET = Sender.SECRET;

    /** The same file as read by the first release. */
    private static final ClusterSecret EARLIER = ClusterSecret.of("\uFEFF" + SECRET);

    @TempDir
    Path folder = Path.of(".");

    private ClusterSecret marked() throws IOException {
        return ClusterSecret.read(Files.writeString(folder.resolve("secret"), "\uFEFF" + SECRET + "\n"));
    }

    private static Receiver receiver(ClusterSecret secret) {
        return new Receiver(secret, Map.of(), (kind, message) -> message);
    }

    /** Checks that all messages are answered, and returns the number of hellos that were refused before. */
    private static long refusedHellos(ClusterSecret from, ClusterSecret to) {
        try (Receiver receiver = receiver(to);
                Sender sender = new Sender(from)) {
            for (PeerRequest.Kind kind : PeerRequest.Kind.values()) {
                assertThat(sender.send(Sender.at(receiver.port()), kind, "hi")).isInstanceOf(PeerReply.Answered.class);
            }
            return receiver.refused(PeerRefusal.SECRET);
        }
    }

    @Test
    void the_marked_secret_is_tried_after_the_clean_one_was_refused() throws IOException {
        assertThat(refusedHellos(marked(), EARLIER)).isEqualTo(1);
    }

    @Test
    void a_signature_with_the_marked_secret_is_accepted() throws IOException {
        assertThat(refusedHellos(EARLIER, marked())).isZero();
    }

    @Test
    void a_node_that_accepts_the_clean_secret_never_sees_the_marked_one() throws IOException {
        assertThat(refusedHellos(marked(), ClusterSecret.of(SECRET))).isZero();
    }

    @Test
    void a_node_with_another_secret_refuses_both_forms() throws IOException {
        try (Receiver stranger = receiver(ClusterSecret.of("f".repeat(32)));
                Sender sender = new Sender(marked())) {
            Sender.assertFailed(sender.send(stranger.port(), "hi"), "compare --cluster-secret-file");
            assertThat(stranger.refused(PeerRefusal.SECRET)).isEqualTo(2);
        }
    }
}
