package io.rollcall.server.platform.http.guard;

import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.http.HttpContent;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.jspecify.annotations.Nullable;

/** Answers 403 to plain HTTP at a port that speaks TLS, except for health probes, which often know no certificate. */
public final class HttpsGate extends BaseFilter {

    private final AuditLog audit;
    private final @Nullable AccessControl access;
    private final FilterRefusals refusals;

    public HttpsGate(AuditLog audit, @Nullable AccessControl access, FilterRefusals refusals) {
        this.audit = audit;
        this.access = access;
        this.refusals = refusals;
    }

    @Override
    public NextAction handleRead(FilterChainContext context) {
        if (!(context.getMessage() instanceof HttpContent content)
                || !(content.getHttpHeader() instanceof HttpRequestPacket request)
                || request.isSecure()
                || refusals.routes().of(request).isForAnyone()) {
            return context.getInvokeAction();
        }
        // Earlier releases recognize this refusal by the words before the comma.
        Problem why = new Problem(
                ProblemCode.TLS_REQUIRED,
                "this port speaks TLS: use https, and replace a password that was sent without it");
        AccessJournal.refused(
                audit, request, refusals.routes().of(request), AccessJournal.claimedName(request, access), why);
        return refusals.refuse(context, request, why.reply());
    }
}
