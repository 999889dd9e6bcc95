package io.rollcall.server.protocol.peers;

import io.rollcall.replication.record.NodeId;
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

    /** By id, in the order of last use: each use removes and reinserts the entry. */
    private final Map<String, Used> sessions = new LinkedHashMap<>();

    /** The session that the hello of {@code peer} opened. The nonce is random text of that node, the challenge of this one. */
    @SuppressWarnings("ArrayRecordComponent") // never modified or compared
    record Session(String id, NodeId peer, String nonce, String challenge, byte[] key, NumberWindow numbers) {
        @Override
        public String toString() {
            return "session of " + peer;
        }
    }

    private record Used(Session session, long atNanos) {}

    synchronized void add(Session session, long nowNanos) {
        sessions.put(session.id(), new Used(session, nowNanos));
        endIdle(nowNanos);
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
    synchronized @Nullable Session find(String id, long nowNanos) {
        endIdle(nowNanos);
        Used found = sessions.get(id);
        return found == null ? null : found.session;
    }

    synchronized void used(Session session, long nowNanos) {
        if (sessions.remove(session.id()) != null) {
            sessions.put(session.id(), new Used(session, nowNanos));
        }
    }

    synchronized boolean hasNonce(String nonce) {
        return sessions.values().stream().anyMatch(used -> used.session.nonce().equals(nonce));
    }
}
