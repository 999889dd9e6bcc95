package io.rollcall.server.protocol.peers;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.Fault;
import io.rollcall.server.process.Wiretap;
import java.nio.charset.StandardCharsets;

/** Incorrect answers of a peer. Those that never end need a {@link #link} in front of WireMock. */
enum Misbehaviour {
    STATUS_500,
    BUSY,
    REDIRECT,
    SILENT,
    UNFINISHED,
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
        return this == SILENT || this == UNFINISHED;
    }

    /** Returns a link to a port that replaces the marked answers, and keeps their connections open. */
    static Wiretap link(int port) {
        Wiretap link = new Wiretap(port);
        link.changeBack(text -> {
            String head = "HTTP/1.1 200 OK\r\nContent-Length: ";
            if (text.contains("X-Mark: " + UNFINISHED)) {
                return head + "50\r\n\r\nx";
            }
            if (text.contains("X-Mark: " + OVER_LONG)) {
                return head + (HttpPeerTransport.MAX_ANSWER_BYTES + 1) + "\r\n\r\nx";
            }
            return text.contains("X-Mark: " + SILENT) ? "" : text;
        });
        return link;
    }

    ResponseDefinitionBuilder answer() {
        return switch (this) {
            case STATUS_500 -> aResponse().withStatus(500);
            case BUSY -> aResponse().withStatus(503).withHeader("Retry-After", "1");
            case REDIRECT -> aResponse().withStatus(302).withHeader("Location", "/elsewhere");
            case SILENT, UNFINISHED, OVER_LONG -> aResponse().withStatus(204).withHeader("X-Mark", name());
            case RESET -> aResponse().withFault(Fault.CONNECTION_RESET_BY_PEER);
            case EMPTY -> aResponse().withFault(Fault.EMPTY_RESPONSE);
            case TRUNCATED -> aResponse().withFault(Fault.MALFORMED_RESPONSE_CHUNK);
            case NO_HTTP -> aResponse().withFault(Fault.RANDOM_DATA_THEN_CLOSE);
            case NO_BODY -> aResponse().withBody(new byte[0]);
            case GARBAGE -> aResponse().withBody("\u0000\u0001 no message".getBytes(StandardCharsets.UTF_8));
            case UNSIGNED -> aResponse().withBody("yes").withTransformerParameter(SigningPeer.UNSIGNED, true);
        };
    }
}
