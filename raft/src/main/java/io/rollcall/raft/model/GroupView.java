package io.rollcall.raft.model;

import io.rollcall.raft.agreement.Agreement;
import io.rollcall.raft.model.StoreStatus.Role;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How this member and the others are doing, as this member sees it.
 *
 * @param identity random number of the group, in hex; empty until its first leader has written one
 * @param members by id; empty while no engine runs
 * @param lag number of committed log entries that this member has not applied
 * @param staleBecause why this member may show old entries; empty if it is up to date. It names no address or path
 * @param diverged whether this member has stopped because its entries are not those of the group
 */
public record GroupView(
        Optional<String> identity, Map<String, MemberView> members, long lag, String staleBecause, boolean diverged) {

    public GroupView {
        members = Map.copyOf(members);
    }

    /** Whether the entries of this member differ from those of another one. */
    public boolean differs() {
        return diverged || members.values().stream().anyMatch(member -> member.entries == Agreement.DIFFERENT);
    }

    public MemberView member(String id) {
        return members.getOrDefault(id, MemberView.UNKNOWN);
    }

    /**
     * One member. The values of another member are about a second old.
     *
     * @param role {@link Role#NONE} if unknown
     * @param lag number of committed log entries that the member has not applied; empty if unknown
     * @param entries whether its entries are those of this member
     */
    public record MemberView(Role role, boolean reachable, LinkState link, OptionalLong lag, Agreement entries) {
        static final MemberView UNKNOWN =
                new MemberView(Role.NONE, false, LinkState.UNKNOWN, OptionalLong.empty(), Agreement.UNKNOWN);
    }
}
