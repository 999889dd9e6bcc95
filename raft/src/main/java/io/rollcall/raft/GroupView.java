package io.rollcall.raft;

import io.rollcall.raft.StoreStatus.Role;
import java.util.Map;
import java.util.OptionalLong;

/**
 * How this member and the others are doing, as this member sees it.
 *
 * @param members by id; empty while no engine runs
 * @param lag number of committed log entries that this member has not applied
 * @param staleBecause why this member may show old entries; empty if it is up to date. It names no address or path
 */
public record GroupView(Map<String, MemberView> members, long lag, String staleBecause) {
    /** The view of a member that is up to date and knows no others. */
    public static final GroupView ALONE = new GroupView(Map.of(), 0, "");

    public GroupView {
        members = Map.copyOf(members);
    }

    public MemberView member(String id) {
        return members.getOrDefault(id, MemberView.UNKNOWN);
    }

    /**
     * One member. The values of another member are about a second old.
     *
     * @param role {@link Role#NONE} if unknown
     * @param lag number of committed log entries that the member has not applied; empty if unknown
     */
    public record MemberView(Role role, boolean reachable, OptionalLong lag) {
        static final MemberView UNKNOWN = new MemberView(Role.NONE, false, OptionalLong.empty());
    }
}
