package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Login;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The logins on which the instances and subscriptions of one client depend. A renewed token replaces the older one with
 * the same name and rights. Thread-safe.
 */
public final class UsedLogins {
    /** Limits the identities of one client. A normal client needs one, and a second after its rights have changed. */
    private static final int MAX_PROOFS = 4;

    /** Whether a login is still valid. The constants are ordered from best to worst. */
    public enum State {
        CURRENT,
        /**
         * A token or certificate has expired, or its signing key or CA is no longer trusted. The client may have a
         * newer one.
         */
        PROOF_ENDED,
        /** The access file no longer gives the rights that a request has used. */
        REVOKED
    }

    private volatile List<Login> used = List.of();

    /**
     * Notes the login of a request, and returns whether it is new.
     *
     * @throws NacosException if the client has used too many identities
     */
    public synchronized boolean add(Login login) {
        if (used.contains(login)) {
            return false;
        }
        List<Login> next = new ArrayList<>(used);
        if (login instanceof Login.ByProof) {
            next.removeIf(
                    older -> older.identity().name().equals(login.identity().name())
                            && login.identity().covers(older.identity()));
            if (next.size() >= MAX_PROOFS) {
                throw new NacosException(
                        NacosException.Code.FORBIDDEN,
                        "one client may use at most " + MAX_PROOFS + " identities; connect again");
            }
        }

        next.add(login);
        used = List.copyOf(next);
        return true;
    }

    /** Returns the client's identity, or null for an anonymous client. */
    public @Nullable Identity identity() {
        List<Login> now = used;
        return now.isEmpty() ? null : now.get(0).identity();
    }

    public int heapBytes() {
        return used.stream()
                .mapToInt(login ->
                        login instanceof Login.ByProof proven ? proven.held().heapBytes() : 0)
                .sum();
    }

    /** The worst state of any login. */
    public State state(Logins logins) {
        return used.stream().map(logins::state).max(Comparator.naturalOrder()).orElse(State.CURRENT);
    }
}
