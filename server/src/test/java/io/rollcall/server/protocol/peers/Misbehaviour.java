package io.rollcall.server.protocol.peers;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.Fault;
import java.nio.charset.StandardCharsets;

/** Incorrect answers of a peer. */
enum Misbehaviour {
    STATUS_500,
    BUSY,
    REDIRECT,
    SILENT,
    DRIPPING,
    RESET,
    EMPTY,
    TRUNCATED,
    NO_HTTP,
    OVER_LONG,
    NO_BODY,
    GARBAGE,
    UNSIGNED;

    /** Whether only a timeout ends the request. */
    boolean takesLong() {
        return this == SILENT || this == DRIPPING || this == OVER_LONG;
    }

    ResponseDefinitionBuilder answer() {
        return switch (this) {
            case STATUS_500 -> aResponse().withStatus(500);
            case BUSY -> aResponse().withStatus(503).withHeader("Retry-After", "1");
            case REDIRECT -> aResponse().withStatus(302).withHeader("Location", "/elsewhere");
            case SILENT -> aResponse().withFixedDelay(30_000);
            case DRIPPING -> aResponse().withChunkedDribbleDelay(50, 30_000).withBody("x".repeat(50));
            case RESET -> aResponse().withFault(Fault.CONNECTION_RESET_BY_PEER);
            case EMPTY -> aResponse().withFault(Fault.EMPTY_RESPONSE);
            case TRUNCATED -> aResponse().withFault(Fault.MALFORMED_RESPONSE_CHUNK);
            case NO_HTTP -> aResponse().withFault(Fault.RANDOM_DATA_THEN_CLOSE);
            // Only announced: WireMock copies a real body of this size many times, and the garbage collector then
            // stops the nodes for longer than their time-outs.
            case OVER_LONG ->
                DRIPPING.answer()
                        .withHeader("Content-Length", Integer.toString(HttpPeerTransport.MAX_ANSWER_BYTES + 1));
            case NO_BODY -> aResponse().withBody(new byte[0]);
            case GARBAGE -> aResponse().withBody("\u0000\u0001 no message".getBytes(StandardCharsets.UTF_8));
            case UNSIGNED -> aResponse().withBody("yes").withTransformerParameter(SigningPeer.UNSIGNED, true);
        };
    }
}
