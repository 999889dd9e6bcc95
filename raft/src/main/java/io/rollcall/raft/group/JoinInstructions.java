package io.rollcall.raft.group;

import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.RaftSettings;
import java.util.Optional;
import java.util.function.Function;

/** Explains to operators how to add a member that is not in its group. */
record JoinInstructions(RaftSettings settings, Function<String, Optional<String>> nodes) {
    /**
     * Returns what happened, and the command that adds this member.
     *
     * @param leader of the group; empty if unknown
     */
    String text(String leader, boolean wasRemoved) {
        String group = leader.isEmpty() ? "its group" : "the group that " + leader + " leads";
        String address = settings.selfMember().map(Member::address).orElse("HOST:PORT");
        return "this member, " + settings.self() + (wasRemoved ? ", was removed from " : ", is not in ") + group
                + ". To add it" + (wasRemoved ? " again" : "") + ", run 'rollcall raft add " + settings.self() + "@"
                + address + " --at " + url(leader) + "'"
                + (wasRemoved ? "; to keep it out, delete raft.members from its settings" : "");
    }

    /** The URL of the leader's node, or else of another member's: each member forwards the command to the leader. */
    private String url(String leader) {
        if (!leader.isEmpty()) {
            return nodes.apply(leader).orElse("<URL of node " + leader + ">");
        }
        return settings.others().stream()
                .flatMap(member -> nodes.apply(member.id()).stream())
                .findFirst()
                .orElse("<URL of a node of the group>");
    }
}
