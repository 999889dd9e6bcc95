package io.rollcall.server.platform.http.guard;

import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.logging.Secrets;
import java.net.InetAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.FilterChainEvent;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.http.HttpContent;
import org.glassfish.grizzly.http.HttpContext;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.HttpResponsePacket;
import org.glassfish.grizzly.http.HttpServerFilter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each request once it is answered. It is the filter next to the codec, which all answers pass: those of the
 * {@code FastLane}, of the {@code RequestDispatcher}, and of the filters that refuse requests.
 */
public final class RequestLog extends BaseFilter {
    /** The name of the logger. */
    public static final String NAME = "rollcall.requests";

    private static final Logger log = LoggerFactory.getLogger(NAME);

    private static final Attribute<Exchange> EXCHANGE =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.exchange");

    private final LongSupplier nanos;
    private final @Nullable AccessControl access;

    /** A request that is being answered. One thread at a time writes the answer. */
    private static final class Exchange {
        final String target;
        final long beganNanos;
        long bytes;

        Exchange(String target, long beganNanos) {
            this.target = target;
            this.beganNanos = beganNanos;
        }
    }

    public RequestLog(LongSupplier nanos, @Nullable AccessControl access) {
        this.nanos = nanos;
        this.access = access;
    }

    /** Notes the begin of a request whose head has arrived, before its path is corrected. */
    public void begin(HttpRequestPacket request) {
        String path = request.getRequestURIRef().getRequestURIBC().toString(StandardCharsets.ISO_8859_1);
        String query = request.getQueryString();
        String target = escaped(query == null ? path : path + "?" + query, StandardCharsets.ISO_8859_1);
        EXCHANGE.set(request, new Exchange(Secrets.hide(target), nanos.getAsLong()));
    }

    /** Logs a request that the codec itself refuses. */
    public void refused(HttpRequestPacket request, int bytes) {
        if (EXCHANGE.get(request) == null) {
            // The head could not be read to its end.
            EXCHANGE.set(request, new Exchange("-", nanos.getAsLong()));
        }
        EXCHANGE.get(request).bytes = bytes;
        end(request);
    }

    @Override
    public NextAction handleWrite(FilterChainContext context) {
        if (context.getMessage() instanceof HttpContent content
                && content.getHttpHeader() instanceof HttpResponsePacket response) {
            Exchange exchange = EXCHANGE.get(response.getRequest());
            if (exchange != null) {
                exchange.bytes += content.getContent().remaining();
            }
        }
        return context.getInvokeAction();
    }

    @Override
    public NextAction handleEvent(FilterChainContext context, FilterChainEvent event) {
        if (event.type().equals(HttpServerFilter.RESPONSE_COMPLETE_EVENT.type())) {
            HttpContext http = HttpContext.get(context);
            if (http != null) {
                end(http.getRequest());
            }
        }
        return context.getInvokeAction();
    }

    private void end(HttpRequestPacket request) {
        Exchange exchange = EXCHANGE.remove(request);
        if (exchange == null) {
            return;
        }
        String method = escaped(request.getMethod().getMethodString(), StandardCharsets.ISO_8859_1);
        int status = request.getResponse().getStatus();
        double millis = Math.round((nanos.getAsLong() - exchange.beganNanos) / 100_000.0) / 10.0;
        InetAddress address = ClientAddress.of(request.getConnection());
        String from = address == null ? "-" : address.getHostAddress();
        String name = name(request);
        log.atInfo()
                .addKeyValue("method", method)
                .addKeyValue("path", exchange.target)
                .addKeyValue("status", status)
                .addKeyValue("bytes", exchange.bytes)
                .addKeyValue("millis", millis)
                .addKeyValue("address", from)
                .addKeyValue("name", name)
                .log("{} {} {} {}B {}ms {} {}", method, exchange.target, status, exchange.bytes, millis, from, name);
    }

    /** The name of the sender; if no access file proves it, the name that the sender claims. */
    private String name(HttpRequestPacket request) {
        Identity identity = Admission.identity(request);
        String name = identity == null ? AccessJournal.claimedName(request, access) : identity.name();
        return name.isEmpty() ? "-" : escaped(name, StandardCharsets.UTF_8);
    }

    /** Encodes everything but visible ASCII characters with percent signs, so that a line has a fixed number of words. */
    private static String escaped(String text, Charset charset) {
        if (text.chars().allMatch(c -> c > ' ' && c < 0x7f)) {
            return text;
        }
        StringBuilder visible = new StringBuilder();
        for (byte b : text.getBytes(charset)) {
            if (b > ' ' && b < 0x7f) {
                visible.append((char) b);
            } else {
                visible.append(String.format(Locale.ROOT, "%%%02X", b & 0xff));
            }
        }
        return visible.toString();
    }
}
