package io.rollcall.server.platform.http.codec;

import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.wire.RequestHead;
import org.glassfish.grizzly.http.HttpHeaderTooLargeException;
import org.glassfish.grizzly.http.HttpPacketParsing;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.HttpResponsePacket;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.http.Protocol;
import org.glassfish.grizzly.http.util.Header;
import org.glassfish.grizzly.http.util.HttpStatus;
import org.glassfish.grizzly.http.util.MimeHeaders;
import org.jspecify.annotations.Nullable;

/** The requests that the {@link StrictCodec} refuses, and the problem documents that explain why. */
final class RequestRefusals {
    static final String NO_TLS = "this port speaks plain HTTP: use http in place of https";

    /** Attribute of a refused request with the reason. */
    private static final String WRONG_NAME = "rollcall.wrong";

    private RequestRefusals() {}

    /** Checks a complete head before Grizzly interprets it, and corrects harmless faults. Returns true if it is refused. */
    static boolean refusesHead(HttpRequestPacket request) {
        Protocol protocol = protocol(request);
        if (protocol == null) {
            return refused(
                    request,
                    HttpStatus.HTTP_VERSION_NOT_SUPPORTED_505,
                    "of HTTP, versions 1.0 and 1.1 are spoken here");
        }
        MimeHeaders headers = request.getHeaders();
        // Grizzly removes a Content-Length that Transfer-Encoding follows, but it has counted the header.
        boolean hadLength = ((HttpPacketParsing) request).getHeaderParsingState().contentLengthHeadersCount > 0;
        String wrong = RequestHead.wrong(headers, protocol == Protocol.HTTP_1_1, hadLength);
        if (wrong != null) {
            return refused(request, HttpStatus.BAD_REQUEST_400, wrong);
        }
        if (request.getMethod() == Method.CONNECT) {
            return refused(request, HttpStatus.NOT_IMPLEMENTED_501, "this server is no proxy");
        }
        if (request.getMethod().getPayloadExpectation() == Method.PayloadExpectation.NOT_ALLOWED
                && (request.isChunked() || request.getContentLength() > 0)) {
            // Grizzly would read the body as the next request.
            return refused(request, HttpStatus.BAD_REQUEST_400, "a request with this method has no body");
        }
        RequestHead.correct(headers);
        if (!headers.contains(Header.Host)) {
            if (protocol == Protocol.HTTP_1_1) {
                return refused(request, HttpStatus.BAD_REQUEST_400, "HTTP/1.1 needs a Host header");
            }
            // Without a Host header, Grizzly looks up its own address in the DNS, on the thread that reads requests.
            headers.setValue(Header.Host).setString("localhost");
        }
        return false;
    }

    /** Checks the host after Grizzly has put that of the request line into the header. Returns true if it is refused. */
    static boolean refusesHost(HttpRequestPacket request) {
        String host = request.getHeader(Header.Host);
        return (host == null || !RequestHead.isHost(host))
                && refused(request, HttpStatus.BAD_REQUEST_400, "Host names no host");
    }

    /** Chooses the status for a head that Grizzly could not read. */
    static void explainHead(HttpRequestPacket request, Throwable broken) {
        String words = String.valueOf(broken.getMessage());
        if (broken instanceof HttpHeaderTooLargeException) {
            refused(request, HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE, "the headers are too many or too long");
        } else if (words.contains("line is too large")) {
            refused(request, HttpStatus.REQUEST_URI_TOO_LONG_414, "the request line is too long");
        } else if (words.equals(NO_TLS)) {
            refused(request, HttpStatus.BAD_REQUEST_400, NO_TLS);
        }
    }

    static void explainChunks(HttpRequestPacket request) {
        request.setAttribute(WRONG_NAME, "the chunks of the body cannot be read");
    }

    static Reply.Whole problem(HttpResponsePacket response) {
        Object wrong = response.getRequest().getAttribute(WRONG_NAME);
        HttpStatus status = response.getHttpStatus();
        return Problem.ofStatus(
                        status.getStatusCode(),
                        status.getStatusCode() == 400 ? "Bad request" : status.getReasonPhrase(),
                        wrong == null ? "the request line or a header cannot be read" : wrong.toString())
                .reply();
    }

    private static @Nullable Protocol protocol(HttpRequestPacket request) {
        try {
            Protocol protocol = request.getProtocol();
            if (protocol == Protocol.HTTP_1_1 || protocol == Protocol.HTTP_1_0) {
                return protocol;
            }
        } catch (IllegalStateException unknown) {
            // The caller refuses the request.
        }
        return null;
    }

    private static boolean refused(HttpRequestPacket request, HttpStatus status, String wrong) {
        request.getProcessingState().setError(true);
        // With an unknown version, or before the version is parsed, Grizzly would send an answer without headers.
        request.setProtocol(Protocol.HTTP_1_1);
        request.setAttribute(WRONG_NAME, wrong);
        status.setValues(request.getResponse());
        return true;
    }
}
