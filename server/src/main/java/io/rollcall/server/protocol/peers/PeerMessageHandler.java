package io.rollcall.server.protocol.peers;

import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.PeerRequest;

/** Answers requests of peers. Any thread may call it. */
@FunctionalInterface
public interface PeerMessageHandler {
    byte[] answer(PeerRequest.Kind kind, byte[] request) throws MalformedMessageException;
}
