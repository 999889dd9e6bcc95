package io.rollcall.server.protocol.peers;

import io.rollcall.client.wire.Sha256;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.platform.tls.Hmac;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Authentication codes that prove knowledge of the cluster's secret. Each is an HMAC over all parts of a message with
 * their lengths. It begins with its purpose, so that no code is valid for another one.
 */
final class PeerProof {
    private static final int NONCE_BYTES = 16;

    private static final Base64.Encoder TEXT = Base64.getUrlEncoder().withoutPadding();

    private static final ThreadLocal<MessageDigest> DIGESTS = ThreadLocal.withInitial(Sha256::newDigest);

    private final byte[] key;
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream(256);

    private PeerProof(byte[] key, String purpose) {
        this.key = key;
        with(purpose);
    }

    static byte[] hello(byte[] secret, NodeId sender, String nonce) {
        return new PeerProof(secret, "rollcall hello").with(sender).with(nonce).end();
    }

    /** Proves that the receiver of the hello knows the secret, and answers this hello. */
    static byte[] welcome(byte[] secret, NodeId sender, String nonce, String session, String challenge) {
        return session("rollcall welcome", secret, sender, nonce, session, challenge);
    }

    /** Derives the key of the session. It depends on random values of both nodes, so neither can choose it alone. */
    static byte[] sessionKey(byte[] secret, NodeId sender, String nonce, String session, String challenge) {
        return session("rollcall session", secret, sender, nonce, session, challenge);
    }

    private static byte[] session(
            String purpose, byte[] secret, NodeId sender, String nonce, String session, String challenge) {
        return new PeerProof(secret, purpose)
                .with(sender)
                .with(nonce)
                .with(session)
                .with(challenge)
                .end();
    }

    static byte[] request(
            byte[] key, String challenge, long number, String path, NodeId sender, String encoding, byte[] body) {
        return new PeerProof(key, "rollcall request")
                .with(challenge)
                .with(number)
                .with("POST")
                .with(path)
                .with(sender)
                .with(encoding)
                .with(DIGESTS.get().digest(body))
                .end();
    }

    static byte[] answer(byte[] key, String challenge, long number, int status, String encoding, byte[] body) {
        return new PeerProof(key, "rollcall answer")
                .with(challenge)
                .with(number)
                .with(status)
                .with(encoding)
                .with(DIGESTS.get().digest(body))
                .end();
    }

    private PeerProof with(byte[] part) {
        parts.writeBytes(ByteBuffer.allocate(4).putInt(part.length).array());
        parts.writeBytes(part);
        return this;
    }

    private PeerProof with(String part) {
        return with(part.getBytes(StandardCharsets.UTF_8));
    }

    private PeerProof with(long part) {
        return with(ByteBuffer.allocate(8).putLong(part).array());
    }

    private PeerProof with(NodeId node) {
        return with(node.name()).with(node.incarnation());
    }

    private byte[] end() {
        return Hmac.sha256(key, parts.toByteArray());
    }

    /** Draws an unpredictable text. */
    static String nonce(RandomGenerator random) {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        return text(bytes);
    }

    static String text(byte[] bytes) {
        return TEXT.encodeToString(bytes);
    }

    /** Whether a header contains the expected code; compares in constant time. */
    static boolean matches(@Nullable String given, byte[] expected) {
        byte[] actual = given == null ? new byte[0] : given.getBytes(StandardCharsets.UTF_8);
        return MessageDigest.isEqual(actual, text(expected).getBytes(StandardCharsets.UTF_8));
    }
}
