package io.rollcall.server.platform.http.guard;

import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.wire.HeaderBytes;
import java.util.List;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.http.HttpContent;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.http.util.DataChunk;
import org.glassfish.grizzly.http.util.Header;
import org.glassfish.grizzly.http.util.MimeHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Answers 403 to changes that web pages of other sites send. It runs before the {@code FastLane}. Browsers add an
 * {@code Origin} header to such requests, and Eureka clients do not.
 *
 * <p>After DNS rebinding, a page reads from its own origin, so only {@code Host} shows that it is foreign. Eureka clients
 * use such names too, as aliases of loopback, so the gate refuses only the reads of browsers.
 */
public final class BrowserGate extends BaseFilter {
    private static final byte[] ORIGIN = HeaderBytes.lowerCase("Origin");

    private final PageOrigins origins;
    private final boolean guardsReads;
    private final FilterRefusals refusals;

    /**
     * @param asksWhoCalls whether all requests need credentials
     * @param isLoopback whether only this machine can reach the node
     */
    public BrowserGate(List<String> origins, boolean asksWhoCalls, boolean isLoopback, FilterRefusals refusals) {
        this.guardsReads = isLoopback && !asksWhoCalls;
        this.origins = new PageOrigins(origins, asksWhoCalls);
        this.refusals = refusals;
    }

    @Override
    public NextAction handleRead(FilterChainContext context) {
        if (!(context.getMessage() instanceof HttpContent content)
                || !(content.getHttpHeader() instanceof HttpRequestPacket request)) {
            return context.getInvokeAction();
        }
        String refusal = refusal(request);
        if (refusal == null) {
            return context.getInvokeAction();
        }
        return refusals.refuse(context, request, new Problem(ProblemCode.FOREIGN_PAGE, refusal).reply());
    }

    private @Nullable String refusal(HttpRequestPacket request) {
        Method method = request.getMethod();
        MimeHeaders headers = request.getHeaders();
        if (method == Method.GET || method == Method.HEAD) {
            return guardsReads && isOfBrowser(headers) ? origins.refusalToRead(headers.getHeader(Header.Host)) : null;
        }
        for (int i = 0; i < headers.size(); i++) {
            if (HeaderBytes.names(headers.getName(i), ORIGIN)) {
                String refusal = origins.refusal(
                        headers.getValue(i).toString(),
                        headers.getHeader(Header.Host),
                        request.isSecure() ? "https" : "http");
                if (refusal != null) {
                    return refusal;
                }
            }
        }
        return null;
    }

    /**
     * A page can replace User-Agent in Firefox, but cannot remove Accept-Language. The fetch of Node.js sends that header
     * too, together with Sec-Fetch-Mode. Browsers send no Sec-Fetch-Mode to a foreign name without TLS, and pages cannot
     * add it.
     */
    private static boolean isOfBrowser(MimeHeaders headers) {
        DataChunk agent = headers.getValue(Header.UserAgent);
        return (agent != null && agent.startsWith("Mozilla/", 0))
                || (headers.contains("Accept-Language") && !headers.contains("Sec-Fetch-Mode"));
    }
}
