package io.rollcall.raft.transport;

import io.rollcall.raft.transport.link.Reception.Refusal;
import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;

/** Decides which connections and requests of other members reach the engine. Any thread may call. */
public interface RequestGuard {
    /** The summary of this member's entries, which it sends with each greeting. */
    byte[] fingerprint();

    /** Why this member takes no connection from the caller; empty if it does. */
    Optional<Refusal> refusal(String caller, String wanted, byte[] fingerprint) throws IOException;

    /** Throws if this member must refuse all requests. */
    void requireNoDivergence() throws IOException;

    /** Throws if these entries must not reach the log. */
    void check(AppendEntriesRequestProto request, RaftServer server) throws IOException;
}
