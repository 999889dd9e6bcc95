package io.rollcall.server.protocol.peers;

import io.rollcall.replication.record.NodeId;

/**
 * The session that the hello of {@code peer} opened. The nonce is random text of that node, the challenge of this one.
 */
@SuppressWarnings("ArrayRecordComponent") // never modified or compared
record PeerSession(String id, NodeId peer, String nonce, String challenge, byte[] key, NumberWindow numbers) {
    @Override
    public String toString() {
        return "session of " + peer;
    }
}
