package io.rollcall.server.platform.http.wire;

import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.connections.ConnectionMemory;
import io.rollcall.server.platform.http.connections.ReceivedBytes;
import io.rollcall.server.platform.http.guard.RequestLog;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.BodyLimit;
import io.rollcall.server.platform.http.route.RequestTimes;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.FilterChainEvent;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.http.ChunkedTransferEncoding;
import org.glassfish.grizzly.http.HttpContent;
import org.glassfish.grizzly.http.HttpContext;
import org.glassfish.grizzly.http.HttpHeader;
import org.glassfish.grizzly.http.HttpPacket;
import org.glassfish.grizzly.http.HttpPacketParsing;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.HttpResponsePacket;
import org.glassfish.grizzly.http.HttpServerFilter;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.http.Protocol;
import org.glassfish.grizzly.http.TransferEncoding;
import org.glassfish.grizzly.http.server.NetworkListener;
import org.glassfish.grizzly.http.util.Header;
import org.glassfish.grizzly.http.util.HttpStatus;
import org.glassfish.grizzly.http.util.MimeHeaders;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.utils.IdleTimeoutFilter;
import org.jspecify.annotations.Nullable;

/**
 * Grizzly's HTTP codec with stricter checks where leniency is dangerous, and with a time limit for the head of a
 * request. A refused request gets a problem document, and its connection is closed.
 */
public final class StrictCodec extends HttpServerFilter {
    /** The time in nanoseconds at which a connection is closed if its current request is still incomplete. */
    private static final Attribute<Long> DEADLINE =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.deadline");

    /** Set while the head of a request is incomplete. */
    private static final Attribute<Boolean> HEAD_BEGUN =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.head");

    /** Set once an answer says that it closes the connection. The connection stays open until the answer is read. */
    private static final Attribute<Boolean> LAST_ANSWER =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.last-answer");

    public static final String KEEP_ALIVE = "keep-alive";

    /** Set while the head of a 503 is encoded that keeps its connection. */
    private static final Attribute<Boolean> STAYS_OPEN =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.stays-open");

    /**
     * Time until a new connection sends its first byte of HTTP, after its TLS handshake. Load balancers and browsers open
     * connections a little before they need them.
     */
    private static final long FIRST_BYTE_MILLIS = 10_000;

    /** By how much the clock that closes idle connections may be ahead. */
    private static final long IDLE_CLOCK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Received bytes that the fixed cost of a connection covers, so that renewals take no lock of the budget. */
    private static final int USUAL_HEAD_BYTES = 1_536;

    /** Grizzly's objects for each further read of an incomplete head. */
    private static final int PIECE_BYTES = 192;

    /** The first byte of a TLS handshake. */
    private static final byte HANDSHAKE = 22;

    private static final String NO_TLS = "this port speaks plain HTTP: use http in place of https";

    private static final String WRONG_NAME = "rollcall.wrong";

    /** Attribute of requests that were passed on before all of their body had arrived. */
    private static final String IN_PIECES = "rollcall.pieces";

    private final long headMillis;
    private final long idleMillis;
    private final Consumer<HttpRequestPacket> paths;
    private final Predicate<HttpRequestPacket> provesLogin;
    private final RequestTimes times;
    private final @Nullable RequestLog requests;

    @SuppressWarnings("deprecation") // only this constructor sets the maximum number of headers
    private StrictCodec(
            NetworkListener listener,
            long headMillis,
            long mostRemainder,
            Consumer<HttpRequestPacket> paths,
            Predicate<HttpRequestPacket> provesLogin,
            RequestTimes times,
            @Nullable RequestLog requests) {
        super(
                listener.isChunkingEnabled(),
                listener.getMaxHttpHeaderSize(),
                null,
                listener.getKeepAlive(),
                null,
                listener.getMaxRequestHeaders(),
                listener.getMaxResponseHeaders());
        this.headMillis = headMillis;
        this.paths = paths;
        this.provesLogin = provesLogin;
        this.times = times;
        this.requests = requests;
        this.idleMillis = TimeUnit.SECONDS.toMillis(listener.getKeepAlive().getIdleTimeoutInSeconds());
        setMaxPayloadRemainderToSkip(mostRemainder);
        // Some clients send an empty JSON object with every request.
        setAllowPayloadForUndefinedHttpMethods(true);
        for (TransferEncoding encoding : getTransferEncodings()) {
            if (encoding instanceof ChunkedTransferEncoding lenient) {
                removeTransferEncoding(lenient);
                addTransferEncoding(new StrictChunks(lenient, maxHeadersSize));
            }
        }
    }

    /**
     * Replaces the codec of a listener.
     *
     * @param mostRemainder bytes of a refused body that are still read
     * @param paths replaces the path of a request by the one under which its route is known
     * @param provesLogin whether the sender of an answered request is known
     * @param requests null to log no requests
     */
    public static void install(
            NetworkListener listener,
            long headMillis,
            long mostRemainder,
            Consumer<HttpRequestPacket> paths,
            Predicate<HttpRequestPacket> provesLogin,
            RequestTimes times,
            @Nullable RequestLog requests) {
        listener.registerAddOn((networkListener, chain) -> {
            int codec = chain.indexOfType(HttpServerFilter.class);
            chain.set(
                    codec,
                    new StrictCodec(networkListener, headMillis, mostRemainder, paths, provesLogin, times, requests));
            // The idle filter must be in front of the codec, so that it sees the bytes of an incomplete head.
            int idle = chain.indexOfType(IdleTimeoutFilter.class);
            var idleFilter = chain.get(idle);
            chain.remove(idle);
            chain.add(codec, idleFilter);
        });
    }

    /** Sets a deadline for a connection. Data that arrives does not extend it. */
    public static void endWithin(Connection<?> connection, long millis) {
        DEADLINE.set(connection, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis));
        IdleTimeoutFilter.setCustomTimeout(connection, millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public NextAction handleAccept(FilterChainContext context) throws IOException {
        endWithin(context.getConnection(), FIRST_BYTE_MILLIS);
        return super.handleAccept(context);
    }

    @Override
    public NextAction handleClose(FilterChainContext context) throws IOException {
        Connection<?> connection = context.getConnection();
        Long deadline = DEADLINE.get(connection);
        if (deadline != null && HEAD_BEGUN.isSet(connection) && deadline - System.nanoTime() < IDLE_CLOCK_NANOS) {
            times.refusals.count(Keys.LIMIT_BODY_TIME);
        }
        return super.handleClose(context);
    }

    @Override
    public NextAction handleRead(FilterChainContext context) throws IOException {
        Connection<?> connection = context.getConnection();
        Long deadline = DEADLINE.get(connection);
        if (deadline != null) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0) {
                connection.closeSilently();
                return context.getStopAction();
            }
            IdleTimeoutFilter.setCustomTimeout(connection, left, TimeUnit.MILLISECONDS);
        }
        NextAction next = super.handleRead(context);
        if (context.getMessage() instanceof HttpContent content) {
            HttpRequestPacket request = (HttpRequestPacket) content.getHttpHeader();
            if (HttpContent.isBroken(content)) {
                // The codec has answered 400. Only a handler that waits for the rest of the body still needs the event.
                return isInPieces(request) ? next : context.getStopAction();
            }
            if (!content.isLast()) {
                request.setAttribute(IN_PIECES, IN_PIECES);
            }
        }
        return next;
    }

    /** Whether a request was passed on before all of its body had arrived. */
    public static boolean isInPieces(HttpRequestPacket request) {
        return request.getAttribute(IN_PIECES) != null;
    }

    @Override
    protected boolean decodeHttpPacket(FilterChainContext context, HttpPacketParsing packet, Buffer input) {
        Connection<?> connection = context.getConnection();
        if (hasEnded(connection)) {
            // Grizzly would still run requests that arrive behind the last answer. After an error it reads no more.
            throw new IllegalStateException("the connection has ended");
        }
        HeaderParsingState state = packet.getHeaderParsingState();
        boolean isFirstByte = state.state == 0 && state.subState == 0;
        countHead(ConnectionMemory.of(connection), input, state.offset);
        boolean begun = skipEmptyLines(state, input);
        if (begun && isFirstByte && input.get(state.start) == HANDSHAKE) {
            // Without an answer, the client would report a time-out, as if a firewall were between.
            throw new IllegalStateException(NO_TLS);
        }
        boolean whole = super.decodeHttpPacket(context, packet, input);
        Long deadline = DEADLINE.get(connection);
        if (!whole && begun && !HEAD_BEGUN.isSet(connection)) {
            HEAD_BEGUN.set(connection, true);
            endWithin(connection, headMillis);
        } else if (whole && deadline != null) {
            HEAD_BEGUN.remove(connection);
            DEADLINE.remove(connection);
            IdleTimeoutFilter.setCustomTimeout(connection, idleMillis, TimeUnit.MILLISECONDS);
        }
        return whole;
    }

    /** @param parsed the position up to which earlier reads have brought the head */
    private static void countHead(ConnectionMemory memory, Buffer input, int parsed) {
        if (parsed > input.position()) {
            memory.holdMore(ConnectionMemory.Use.HEAD, input.limit() - parsed + PIECE_BYTES);
        } else {
            memory.hold(ConnectionMemory.Use.HEAD, Math.max(0, ReceivedBytes.heapBytes(input) - USUAL_HEAD_BYTES));
        }
    }

    @Override
    public NextAction handleEvent(FilterChainContext context, FilterChainEvent event) throws IOException {
        if (event.type() == RESPONSE_COMPLETE_EVENT.type()) {
            ConnectionMemory memory = ConnectionMemory.of(context.getConnection());
            memory.endRequest();
            if (memory.isAnonymous()
                    && context.getConnection().isOpen()
                    && provesLogin.test(HttpContext.get(context).getRequest())) {
                memory.loggedIn();
            }
        }
        return super.handleEvent(context, event);
    }

    private static boolean hasEnded(Connection<?> connection) {
        return !connection.isOpen() || LAST_ANSWER.isSet(connection);
    }

    /** Grizzly decides here to close the connection after any 503. {@link #onInitialLineEncoded} can undo that. */
    @Override
    protected Buffer encodeHttpPacket(FilterChainContext context, HttpPacket packet) {
        if (packet.getHttpHeader() instanceof HttpResponsePacket response
                && response.getStatus() == 503
                && !response.isCommitted()
                && response.getProcessingState().isStayAlive()
                && KEEP_ALIVE.equals(response.getHeader(Header.Connection))) {
            STAYS_OPEN.set(context.getConnection(), true);
        }
        return super.encodeHttpPacket(context, packet);
    }

    @Override
    protected void onInitialLineEncoded(HttpHeader header, FilterChainContext context) {
        super.onInitialLineEncoded(header, context);
        if (header instanceof HttpResponsePacket response
                && response.getStatus() == 503
                && STAYS_OPEN.remove(context.getConnection()) != null) {
            response.getProcessingState().setKeepAlive(true);
            response.getHeaders().setValue(Header.Connection).setString(KEEP_ALIVE);
        }
    }

    @Override
    protected void onHttpHeadersEncoded(HttpHeader header, FilterChainContext context) {
        if (!header.getProcessingState().isStayAlive()) {
            LAST_ANSWER.set(context.getConnection(), true);
        }
    }

    /** Skips the line that old clients send after a body (RFC 9112, 2.2). Returns whether more has arrived. */
    private static boolean skipEmptyLines(HeaderParsingState state, Buffer input) {
        if (state.state > 0 || state.subState > 0) {
            return true;
        }
        int at = state.start;
        while (at < input.limit() && (input.get(at) == '\r' || input.get(at) == '\n')) {
            at++;
        }
        state.start = at;
        state.offset = Math.max(state.offset, at);
        return at < input.limit();
    }

    /** The JDK's HTTP client offers an upgrade. Grizzly would take the next bytes for the new protocol. */
    @Override
    protected void onIncomingUpgrade(FilterChainContext context, HttpHeader header) {
        header.setUpgrade(null);
    }

    @Override
    protected boolean onHttpHeaderParsed(HttpHeader header, Buffer buffer, FilterChainContext context) {
        HttpRequestPacket request = (HttpRequestPacket) header;
        if (requests != null) {
            requests.begin(request);
        }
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
        if (!request.isChunked() && headers.contains(Header.TransferEncoding)) {
            // In a head that arrives in pieces, Grizzly recognizes "chunked" only in lower case.
            request.setChunked(true);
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
        if (super.onHttpHeaderParsed(header, buffer, context)) {
            return true;
        }
        // If the request line contains a host, Grizzly has put it into this header.
        String host = headers.getHeader(Header.Host);
        if (host == null || !RequestHead.isHost(host)) {
            return refused(request, HttpStatus.BAD_REQUEST_400, "Host names no host");
        }
        paths.accept(request);
        return false;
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

    @Override
    protected void onHttpHeaderError(HttpHeader header, FilterChainContext context, Throwable broken)
            throws IOException {
        if (hasEnded(context.getConnection())) {
            return;
        }
        HttpRequestPacket request = (HttpRequestPacket) header;
        String words = String.valueOf(broken.getMessage());
        if (broken instanceof MimeHeaders.MaxHeaderCountExceededException || words.contains("header is too large")) {
            refused(request, HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE, "the headers are too many or too long");
        } else if (words.contains("line is too large")) {
            refused(request, HttpStatus.REQUEST_URI_TOO_LONG_414, "the request line is too long");
        } else if (words.equals(NO_TLS)) {
            refused(request, HttpStatus.BAD_REQUEST_400, NO_TLS);
        }
        super.onHttpHeaderError(header, context, broken);
    }

    @Override
    protected void onHttpContentError(HttpHeader header, FilterChainContext context, Throwable broken)
            throws IOException {
        ((HttpRequestPacket) header).setAttribute(WRONG_NAME, "the chunks of the body cannot be read");
        super.onHttpContentError(header, context, broken);
    }

    @Override
    protected HttpContent customizeErrorResponse(HttpResponsePacket response) {
        Object wrong = response.getRequest().getAttribute(WRONG_NAME);
        HttpStatus status = response.getHttpStatus();
        Reply.Whole reply = new Problem(
                        status.getStatusCode(),
                        status.getStatusCode() == 400 ? "Bad request" : status.getReasonPhrase(),
                        wrong == null ? "the request line or a header cannot be read" : wrong.toString())
                .reply();
        reply.headers().forEach(response::setHeader);
        response.setContentLength(reply.length());
        if (!isInPieces(response.getRequest())) {
            // The dispatcher has not received the request, so it does not count it.
            times.of(RequestTimes.UNMATCHED, BodyLimit.DOCUMENT).add(status.getStatusCode(), false, 0);
        }
        if (requests != null) {
            requests.refused(response.getRequest(), reply.length());
        }
        return HttpContent.builder(response)
                .content(Buffers.wrap(MemoryManager.DEFAULT_MEMORY_MANAGER, reply.body()))
                .last(true)
                .build();
    }
}
