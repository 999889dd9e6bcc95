package io.rollcall.raft.transport.link;

import java.io.IOException;

/** The other member speaks gRPC or version 1 of the {@link Greeting}, as the first two releases did. */
public final class OlderMemberException extends IOException {
    private static final long serialVersionUID = 1L;

    OlderMemberException() {
        super("it runs a release older than 82508503: upgrade all nodes to 82508503 first, or stop all nodes and"
                + " start them with this release");
    }
}
