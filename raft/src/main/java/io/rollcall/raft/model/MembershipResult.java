package io.rollcall.raft.model;

import java.util.List;

/** The answer to a request to change the members or the leader. */
public sealed interface MembershipResult {
    /** The change is complete, and {@code members} are the ids of the members after it. */
    record Done(List<String> members) implements MembershipResult {}

    /** Either nothing was changed, or the result is unknown. {@code rollcall raft status} shows the current members. */
    record Refused(String why) implements MembershipResult {}

    /** The answer to an add that goes on. The same request waits for it again. */
    record CatchingUp() implements MembershipResult {}
}
