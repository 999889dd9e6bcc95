package io.rollcall.server.platform.http.guard;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.access.AuditedChange;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.VipRules;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.jspecify.annotations.Nullable;

/**
 * Access control and audit for the instances in the body of a request. The {@link AccessFilter} sees only the head, so
 * each route that stores a caller's instance must call this class. Without an access file, it permits everything.
 */
public final class BodyAccess {
    private BodyAccess() {}

    /**
     * Checks the virtual addresses of an instance, and names the instance in the audit log.
     *
     * @throws ProblemException with 403 if the sender may not use one of the addresses
     */
    public static void require(HttpRequestPacket request, Instance instance) {
        Problem problem = refusal(request, instance);
        if (problem != null) {
            auditRefusal(request, instance.key().toString(), problem);
            throw new ProblemException(problem);
        }
    }

    /** Same as {@link #require} for a fast path, which leaves a refusal and its audit line to the resource. */
    public static boolean permits(HttpRequestPacket request, Instance instance) {
        return refusal(request, instance) == null;
    }

    private static @Nullable Problem refusal(HttpRequestPacket request, Instance instance) {
        Admission admission = Admission.of(request);
        if (admission == null || admission.entry() == null) {
            return null;
        }
        if (admission.change() != null) {
            admission.change().concerns(instance.key().toString());
        }
        Identity sender = admission.entry().identity();
        AccessControl access = admission.access();
        VipRules.Foreign foreign = access.vips().check(sender, instance.vips());
        if (!foreign.refused().isEmpty()) {
            return AccessRules.foreignVips(sender, foreign.refused());
        }
        if (!foreign.tolerated().isEmpty()) {
            access.audit()
                    .tolerated(
                            AccessJournal.sender(request, sender.name()),
                            line(request, instance.key().toString()),
                            AccessRules.toleratedVips(sender, foreign.tolerated()));
        }
        return null;
    }

    /** Returns the instances of a batch that the sender may not change, and audits them as one refusal. */
    public static Set<InstanceKey> refused(HttpRequestPacket request, Stream<InstanceKey> batch) {
        Identity sender = Admission.identity(request);
        if (sender == null) {
            return Set.of();
        }
        List<InstanceKey> refused =
                batch.filter(key -> !sender.mayChange(key.app())).toList();
        if (refused.isEmpty()) {
            return Set.of();
        }
        InstanceKey first = refused.get(0);
        auditRefusal(request, first + AccessRules.more(refused), AccessRules.foreignApplication(sender, first.app()));
        return new HashSet<>(refused);
    }

    /** Returns where an operator's batch reports the outcome of its instances; null if the request is not audited. */
    public static @Nullable AuditedChange audited(HttpRequestPacket request) {
        Admission admission = Admission.of(request);
        return admission == null ? null : admission.change();
    }

    private static void auditRefusal(HttpRequestPacket request, String instances, Problem problem) {
        Admission admission = Admission.of(request);
        if (admission != null && admission.entry() != null) {
            AuditLog.Sender sender =
                    AccessJournal.sender(request, admission.entry().identity().name());
            admission.access().audit().refused(sender, line(request, instances), problem.status(), problem.detail());
        }
    }

    private static String line(HttpRequestPacket request, String instances) {
        return AccessJournal.line(request) + " (" + instances + ")";
    }
}
