package io.rollcall.raft.transport;

import io.rollcall.raft.transport.link.Reception;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;

/** Decides which connections and requests of other members reach the engine. Any thread may call. */
public interface RequestGuard extends Reception {
    /** The summary of this member's entries, which it sends with each greeting. */
    byte[] fingerprint();

    Fitness fitness();

    /** Throws if this member must refuse all requests. */
    void requireNoDivergence() throws IOException;

    /** Throws if these entries must not reach the log. */
    void check(AppendEntriesRequestProto request, RaftServer server) throws IOException;
}
