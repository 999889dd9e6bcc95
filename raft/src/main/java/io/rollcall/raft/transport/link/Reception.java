package io.rollcall.raft.transport.link;

import java.io.IOException;
import java.util.Optional;

/** Decides whether this member accepts an incoming connection from another member. */
public interface Reception {
    /**
     * Returns empty to take the connection.
     *
     * @param wanted id of the member that the caller wants to reach
     * @param payload what the caller says about itself; this package does not read it
     */
    default Optional<Refusal> refusal(String caller, String wanted, byte[] payload) throws IOException {
        return Optional.empty();
    }

    /**
     * The answer to a refused caller.
     *
     * @param member id of the member that refuses
     * @param payload what that member says about itself
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Refusal(String member, String reason, byte[] payload) {}
}
