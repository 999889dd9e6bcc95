package io.rollcall.raft.transport.link;

import java.io.IOException;

/** The member that was called is of a release that speaks gRPC only. */
public final class OlderMemberException extends IOException {
    private static final long serialVersionUID = 1L;

    OlderMemberException() {
        super("this member is of an older release");
    }
}
