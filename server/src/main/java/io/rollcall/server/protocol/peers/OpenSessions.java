package io.rollcall.server.protocol.peers;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sessions that peers opened at this node, least recently used first. A session ends after 10 minutes without use,
 * or if it is the least recently used of more than 256. Its peer then opens a new one. Thread-safe.
 */
final class OpenSessions {
    private static final int MAX_SESSIONS = 256;
    private static final long IDLE_NANOS = 600_000_000_000L;

    /** By id, in the order of last use: each use removes and reinserts the entry. Guarded by itself. */
    private final Map<String, Used> sessions = new LinkedHashMap<>();

    private record Used(PeerSession session, long atNanos) {}

    void add(PeerSession session, long nowNanos) {
        synchronized (sessions) {
            sessions.put(session.id(), new Used(session, nowNanos));
            endIdle(nowNanos);
        }
    }

    private void endIdle(long nowNanos) {
        var idlest = sessions.values().iterator();
        while (idlest.hasNext()) {
            boolean idle = nowNanos - idlest.next().atNanos > IDLE_NANOS;
            if (!idle && sessions.size() <= MAX_SESSIONS) {
                return;
            }
            idlest.remove();
        }
    }

    /** This does not count as use, because the caller is not authenticated yet. */
    @Nullable
    PeerSession find(String id, long nowNanos) {
        synchronized (sessions) {
            endIdle(nowNanos);
            Used found = sessions.get(id);
            return found == null ? null : found.session;
        }
    }

    void used(PeerSession session, long nowNanos) {
        synchronized (sessions) {
            if (sessions.remove(session.id()) != null) {
                sessions.put(session.id(), new Used(session, nowNanos));
            }
        }
    }

    boolean hasNonce(String nonce) {
        synchronized (sessions) {
            return sessions.values().stream()
                    .anyMatch(used -> used.session.nonce().equals(nonce));
        }
    }

    int size() {
        synchronized (sessions) {
            return sessions.size();
        }
    }
}
