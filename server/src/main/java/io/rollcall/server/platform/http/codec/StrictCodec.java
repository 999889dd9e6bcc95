package io.rollcall.server.platform.http.codec;

import io.rollcall.server.platform.Environment.HttpTuning;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.connections.ConnectionMemory;
import io.rollcall.server.platform.http.connections.ReceivedBytes;
import io.rollcall.server.platform.http.guard.RequestLog;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.BodyLimit;
import io.rollcall.server.platform.http.route.RequestTimes;
import io.rollcall.server.platform.http.wire.RequestDeadline;
import java.io.IOException;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.FilterChainBuilder;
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
import org.glassfish.grizzly.http.TransferEncoding;
import org.glassfish.grizzly.http.server.AddOn;
import org.glassfish.grizzly.http.server.NetworkListener;
import org.glassfish.grizzly.http.util.Header;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.utils.IdleTimeoutFilter;
import org.jspecify.annotations.Nullable;

/**
 * Grizzly's HTTP codec with stricter checks where leniency is dangerous, and with a time limit for the head of a
 * request. A refused request gets a problem document, and its connection is closed.
 */
public final class StrictCodec extends HttpServerFilter implements AddOn {
    /** Set once an answer says that it closes the connection. The connection stays open until the answer is read. */
    private static final Attribute<Boolean> LAST_ANSWER =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.last-answer");

    /** Set while the head of a 503 is encoded that keeps its connection. */
    private static final Attribute<Boolean> STAYS_OPEN =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.stays-open");

    /** Grizzly 5 never clears this attribute, so an idle connection would keep the 8 KB of its last request. */
    private static final Attribute<HttpContext> LAST_REQUEST =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("HttpServerFilter.DispatchedContext");

    /** Received bytes that the fixed cost of a connection covers, so that renewals take no lock of the budget. */
    private static final int USUAL_HEAD_BYTES = 1_536;

    /** Grizzly's objects for each further read of an incomplete head. */
    private static final int PIECE_BYTES = 192;

    /** The first byte of a TLS handshake. */
    private static final byte HANDSHAKE = 22;

    /** Attribute of requests that were passed on before all of their body had arrived. */
    private static final String IN_PIECES = "rollcall.pieces";

    private final long firstByteMillis;
    private final long headMillis;
    private final long idleMillis;
    private final Consumer<HttpRequestPacket> paths;
    private final Predicate<HttpRequestPacket> provesLogin;
    private final RequestTimes times;
    private final @Nullable RequestLog requests;

    /**
     * @param paths replaces the path of a request by the one under which its route is known
     * @param provesLogin whether the sender of an answered request is known
     * @param requests null to log no requests
     */
    @SuppressWarnings("deprecation") // only this constructor sets the maximum number of headers
    public StrictCodec(
            NetworkListener listener,
            Config config,
            HttpTuning tuning,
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
                listener.getMaxResponseHeaders(),
                withoutHeaderChecks());
        this.firstByteMillis = tuning.firstByte().toMillis();
        this.headMillis = config.get(Keys.LIMIT_BODY_TIME).toMillis();
        this.paths = paths;
        this.provesLogin = provesLogin;
        this.times = times;
        this.requests = requests;
        this.idleMillis = tuning.idle().toMillis();
        // The codec still reads a refused body, up to the size of a batch.
        setMaxPayloadRemainderToSkip(BodyLimit.BATCH.bytes(config));
        // Some clients send an empty JSON object with every request.
        setAllowPayloadForUndefinedHttpMethods(true);
        for (TransferEncoding encoding : getTransferEncodings()) {
            if (encoding instanceof ChunkedTransferEncoding lenient) {
                removeTransferEncoding(lenient);
                addTransferEncoding(new StrictChunks(lenient, maxHeadersSize));
            }
        }
    }

    /** {@link RequestRefusals} checks the headers. Grizzly's check would take a line without a colon for the end of the head. */
    private static Properties withoutHeaderChecks() {
        Properties properties = new Properties();
        properties.setProperty(STRICT_HEADER_NAME_VALIDATION_RFC_9110, "false");
        properties.setProperty(STRICT_HEADER_VALUE_VALIDATION_RFC_9110, "false");
        return properties;
    }

    /** Replaces the codec of a listener. */
    @Override
    public void setup(NetworkListener listener, FilterChainBuilder chain) {
        int codec = chain.indexOfType(HttpServerFilter.class);
        chain.set(codec, this);
        // The idle filter must be in front of the codec, so that it sees the bytes of an incomplete head.
        int idle = chain.indexOfType(IdleTimeoutFilter.class);
        var idleFilter = chain.get(idle);
        chain.remove(idle);
        chain.add(codec, idleFilter);
    }

    @Override
    public NextAction handleAccept(FilterChainContext context) throws IOException {
        RequestDeadline.endWithin(context.getConnection(), firstByteMillis);
        return super.handleAccept(context);
    }

    @Override
    public NextAction handleClose(FilterChainContext context) throws IOException {
        if (RequestDeadline.isHeadLate(context.getConnection())) {
            times.refusals.count(Keys.LIMIT_BODY_TIME);
        }
        return super.handleClose(context);
    }

    @Override
    public NextAction handleRead(FilterChainContext context) throws IOException {
        Connection<?> connection = context.getConnection();
        if (!RequestDeadline.keepAfterRead(connection)) {
            connection.closeSilently();
            return context.getStopAction();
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
            throw new IllegalStateException(RequestRefusals.NO_TLS);
        }
        boolean whole = super.decodeHttpPacket(context, packet, input);
        if (whole) {
            RequestDeadline.headComplete(connection, idleMillis);
        } else if (begun) {
            RequestDeadline.headIncomplete(connection, headMillis);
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
        if (event.type().equals(RESPONSE_COMPLETE_EVENT.type())) {
            ConnectionMemory memory = ConnectionMemory.of(context.getConnection());
            memory.endRequest();
            LAST_REQUEST.remove(context.getConnection());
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
                && Problem.KEEP_ALIVE.equals(response.getHeader(Header.Connection))) {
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
            response.getHeaders().setValue(Header.Connection).setString(Problem.KEEP_ALIVE);
        }
    }

    @Override
    protected void onHttpHeadersEncoded(HttpHeader header, FilterChainContext context) {
        if (header instanceof HttpResponsePacket response && response.isInterimResponse()) {
            return;
        }
        if (!header.getProcessingState().isStayAlive()) {
            LAST_ANSWER.set(context.getConnection(), true);
        }
        if (header.getContentLength() < 0) {
            ConnectionMemory.of(context.getConnection()).startStream();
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

    /** Grizzly would collect the responses to pipelined requests in a buffer that no budget counts. */
    @Override
    protected void onPipelinedInput(FilterChainContext context) {}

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
        if (RequestRefusals.refusesHead(request)
                || super.onHttpHeaderParsed(header, buffer, context)
                || RequestRefusals.refusesHost(request)) {
            return true;
        }
        paths.accept(request);
        return false;
    }

    @Override
    protected void onHttpHeaderError(HttpHeader header, FilterChainContext context, Throwable broken)
            throws IOException {
        if (hasEnded(context.getConnection())) {
            return;
        }
        RequestRefusals.explainHead((HttpRequestPacket) header, broken);
        super.onHttpHeaderError(header, context, broken);
    }

    @Override
    protected void onHttpContentError(HttpHeader header, FilterChainContext context, Throwable broken)
            throws IOException {
        RequestRefusals.explainChunks((HttpRequestPacket) header);
        super.onHttpContentError(header, context, broken);
    }

    @Override
    protected HttpContent customizeErrorResponse(HttpResponsePacket response) {
        Reply.Whole reply = RequestRefusals.problem(response);
        reply.headers().forEach(response::setHeader);
        response.setContentLength(reply.length());
        if (!isInPieces(response.getRequest())) {
            // The dispatcher has not received the request, so it does not count it.
            times.of(RequestTimes.UNMATCHED, BodyLimit.DOCUMENT).add(response.getStatus(), false, 0);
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
