package io.rollcall.server.platform.http.guard;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.access.AuditedChange;
import io.rollcall.server.platform.access.Credentials;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Login;
import io.rollcall.server.platform.access.LoginTokens;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.jspecify.annotations.Nullable;

/**
 * The {@link AccessFilter}'s decision to let a request pass. On a node without an access file, requests have no
 * admission.
 *
 * @param login null for an anonymous sender
 * @param change the audit line of the request; null unless an operator makes a change
 */
public record Admission(
        AccessControl access,
        @Nullable Login login,
        @Nullable AuditedChange change) {
    private static final Attribute<Admission> ATTRIBUTE =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.admission");

    void keep(HttpRequestPacket request) {
        ATTRIBUTE.set(request, this);
    }

    static @Nullable Admission of(HttpRequestPacket request) {
        return ATTRIBUTE.get(request);
    }

    /** The identity of a request's sender; null for an anonymous one, and without an access file. */
    public static @Nullable Identity identity(HttpRequestPacket request) {
        Admission admission = of(request);
        return admission == null || admission.login == null ? null : admission.login.identity();
    }

    /** The audit line of a request that ends later; null unless an operator makes a change. */
    public static @Nullable AuditedChange audited(HttpRequestPacket request) {
        Admission admission = of(request);
        return admission == null ? null : admission.change;
    }

    /** Names something from the body of a request in its audit line, if an operator sent it. */
    public static void audit(HttpRequestPacket request, Supplier<String> subject) {
        AuditedChange change = audited(request);
        if (change != null) {
            change.concerns(subject.get());
        }
    }

    /** Returns a test of whether the sender may still read the namespace. A login can end during a long request. */
    public static BooleanSupplier whileCurrent(HttpRequestPacket request, Namespace namespace) {
        Admission admission = of(request);
        if (admission == null || admission.login == null) {
            return () -> true;
        }
        Login login = admission.login;
        Credentials credentials = admission.access.credentials();
        BooleanSupplier isLoggedIn = credentials.whileLoggedIn(AccessJournal.authorization(request));
        return () -> isLoggedIn.getAsBoolean() && credentials.mayStillRead(login, namespace);
    }

    /** Revokes the sender's token at this node, or explains why it cannot. */
    public static Optional<String> logOut(HttpRequestPacket request) {
        Admission admission = of(request);
        return admission == null
                ? Optional.of("this node has no accounts")
                : admission.access.credentials().logOut(AccessJournal.authorization(request));
    }

    /** Creates a token for the sender; empty unless it sent a name and a password, so that no token prolongs itself. */
    public static Optional<String> loginToken(HttpRequestPacket request) {
        Admission admission = of(request);
        return admission == null
                        || !(admission.login instanceof AccessFile.Entry entry)
                        || AccessJournal.claimedName(request, admission.access).isEmpty()
                ? Optional.empty()
                : Optional.of(admission.access.credentials().loginToken(LoginTokens.Use.PAGE, entry));
    }
}
