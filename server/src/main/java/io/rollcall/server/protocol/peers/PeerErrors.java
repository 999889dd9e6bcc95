package io.rollcall.server.protocol.peers;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Turns unexpected answers of peers into replies that say what to check. Pure functions. */
final class PeerErrors {
    static final String NOT_A_PEER = "something answers there that does not know the cluster's secret: is the address"
            + " that of a node, and is --cluster-secret-file the same on both?";

    /** Upper limit for the delay that a peer can request. */
    private static final long MAX_RETRY_SECONDS = 30;

    private static final int MAX_DETAIL_LENGTH = 300;

    private PeerErrors() {}

    /** @param said the peer's own explanation; empty if the answer is not authenticated */
    static PeerReply reply(PeerHttpClient.Answer answer, String said) {
        int status = answer.status();
        if (status == 503 || status == 429) {
            Duration retryAfter = retryAfter(answer.header("Retry-After"));
            return new PeerReply.Busy(retryAfter, "it is there and cannot answer now (" + status + ")");
        }
        return new PeerReply.Failed(why(answer, status) + (said.isEmpty() ? "" : " It says: " + said));
    }

    private static String why(PeerHttpClient.Answer answer, int status) {
        if (status / 100 == 3) {
            return "redirected (" + status + "), which is not followed: is the address that of a node itself?";
        }
        return switch (status) {
            case 401 -> unauthorized(answer);
            case 403 ->
                // Not authenticated, so that only this text is chosen by it.
                excerpt(answer.body().bytes()).contains("TLS required")
                        ? "it answers https only (403): is the address to begin with https?"
                        : "the node there takes part in no cluster (403): does it have --peers and --cluster-secret-file?";
            case 404 -> "nothing is there for peers (404): is the address that of a node, of a version like this one?";
            case 400 -> "it cannot read the request (400): do both run the same version?";
            case 413 -> "the request is too large for it (413): is its limits.batch-kib lowered?";
            case 408 -> "the request took too long to arrive (408)";
            default -> status >= 500 ? "it failed (" + status + "): its log says why" : "it answered " + status;
        };
    }

    private static String unauthorized(PeerHttpClient.Answer answer) {
        if (isRefused(answer, PeerRefusal.SESSION)) {
            return "it forgets its sessions at once (401): is there a balancer between, or two nodes at one address?";
        }
        if (isRefused(answer, PeerRefusal.NUMBER)) {
            return "it had this request before (401): does something between repeat requests?";
        }
        if (isRefused(answer, PeerRefusal.SIGNATURE)) {
            return "the request that it received is not the one that was signed (401): does something between change"
                    + " requests?";
        }
        return "it does not accept our secret (401): compare --cluster-secret-file on both";
    }

    static boolean isRefused(PeerHttpClient.Result result, PeerRefusal why) {
        return result instanceof PeerHttpClient.Answer answer
                && answer.status() == 401
                && PeerHeaders.challenge(why).equals(answer.header(PeerHeaders.CHALLENGE));
    }

    private static Duration retryAfter(@Nullable String header) {
        if (header == null || !header.matches("\\d{1,9}")) {
            return Duration.ZERO;
        }
        return Duration.ofSeconds(Math.min(Long.parseLong(header), MAX_RETRY_SECONDS));
    }

    static String excerpt(byte[] text) {
        return Excerpt.of(new String(text, StandardCharsets.UTF_8), MAX_DETAIL_LENGTH);
    }
}
