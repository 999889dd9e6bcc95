package io.rollcall.server.protocol.peers;

import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.tls.TlsFailure;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.peer.PeerReply.Cause;
import io.rollcall.replication.wire.Releases;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ReceivedProblem;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Turns unexpected answers of peers into replies that say what to check. Pure functions. */
final class PeerErrors {
    static final PeerReply.Failed NOT_A_PEER = failed(
            Cause.WRONG_SECRET,
            "something responds there that does not know the cluster's secret: is the address"
                    + " that of a node, and is --cluster-secret-file the same on both?");

    /** Upper limit for the delay that a peer can request. */
    private static final long MAX_RETRY_SECONDS = 30;

    private static final int MAX_DETAIL_LENGTH = 300;

    private PeerErrors() {}

    /** @param said the peer's own explanation; empty if the answer is not authenticated */
    static PeerReply reply(PeerHttpClient.Answer answer, String said) {
        int status = answer.status();
        if (status == 503 || status == 429) {
            Duration retryAfter = retryAfter(answer.header("Retry-After"));
            return new PeerReply.Busy(retryAfter, "it runs, but is unavailable (" + status + ")");
        }
        PeerReply.Failed failed = switch (status) {
            case 401 -> unauthorized(answer);
            case 403 -> forbidden(answer);
            default -> failed(Cause.OTHER, why(status));
        };
        return said.isEmpty() ? failed : failed(failed.cause(), failed.why() + " It says: " + said);
    }

    /** Explains why this node refuses a peer. The release is 0 if the peer names none. */
    static PeerReply.Failed olderRelease(int release) {
        return failed(
                Cause.OLDER_RELEASE,
                "it runs release " + (release == 0 ? "5 or earlier" : release) + ": upgrade all nodes to release "
                        + Releases.OLDEST_PEER + " first, or stop all nodes and start them with release "
                        + Releases.CURRENT);
    }

    private static PeerReply.Failed failed(Cause cause, String why) {
        return new PeerReply.Failed(why, cause);
    }

    static PeerReply.Failed reply(HttpFailure failure) {
        return failed(cause(failure), failure.why());
    }

    private static Cause cause(HttpFailure failure) {
        TlsFailure.Cause tls = failure.tls();
        if (tls != null) {
            return switch (tls) {
                case NO_TLS -> Cause.SPEAKS_NO_TLS;
                case UNTRUSTED_CERTIFICATE -> Cause.UNTRUSTED_CERTIFICATE;
                case CERTIFICATE_EXPIRED, CERTIFICATE_NOT_YET_VALID, WRONG_NAME -> Cause.INVALID_CERTIFICATE;
                case OTHER -> Cause.OTHER;
            };
        }
        return switch (failure.cause()) {
            case REFUSED -> Cause.REFUSED;
            case UNKNOWN_HOST -> Cause.UNKNOWN_HOST;
            case CONNECT_TIMEOUT -> Cause.CONNECT_TIMEOUT;
            case ANSWER_TIMEOUT -> Cause.ANSWER_TIMEOUT;
            default -> Cause.OTHER;
        };
    }

    private static String why(int status) {
        if (status / 100 == 3) {
            return "redirected (" + status + "), which is not followed: is the address that of a node itself?";
        }
        return switch (status) {
            case 404 -> "nothing is there for peers (404): is the address that of a node, of a version like this one?";
            case 400 -> "it cannot read the request (400): do both run the same version?";
            case 413 -> "the request is too large for it (413): is its limits.batch-kib lowered?";
            case 408 -> "the request took too long to arrive (408)";
            default -> status >= 500 ? "it failed (" + status + "): its log says why" : "it responded with " + status;
        };
    }

    /**
     * Explains a 403. The answer is not authenticated, so its text is not shown. Its code only selects one of two fixed
     * messages.
     */
    private static PeerReply.Failed forbidden(PeerHttpClient.Answer answer) {
        return ReceivedProblem.codeOf(answer.body().bytes()) == ProblemCode.TLS_REQUIRED
                ? failed(Cause.NEEDS_TLS, "it serves https only (403): is the address to begin with https?")
                : failed(
                        Cause.NO_CLUSTER,
                        "the node there takes part in no cluster (403): does it have --peers and --cluster-secret-file?");
    }

    private static PeerReply.Failed unauthorized(PeerHttpClient.Answer answer) {
        if (isRefused(answer, PeerRefusal.SESSION)) {
            return failed(
                    Cause.OTHER,
                    "it forgets its sessions at once (401): is there a balancer between, or two nodes at one address?");
        }
        if (isRefused(answer, PeerRefusal.NUMBER)) {
            return failed(Cause.OTHER, "it had this request before (401): does something between repeat requests?");
        }
        if (isRefused(answer, PeerRefusal.SIGNATURE)) {
            return failed(
                    Cause.OTHER,
                    "the request that it received is not the one that was signed (401): does something between change"
                            + " requests?");
        }
        return failed(Cause.WRONG_SECRET, "it does not accept our secret (401): compare --cluster-secret-file on both");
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
