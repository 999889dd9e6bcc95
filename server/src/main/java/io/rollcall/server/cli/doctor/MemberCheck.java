package io.rollcall.server.cli.doctor;

import io.rollcall.raft.model.Member;
import io.rollcall.server.api.RaftDocument;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that the nodes belong to one Raft group, and compares its members with {@code raft.members}, because a changed
 * setting does not change the group.
 */
record MemberCheck(Config config, List<RunningNode> nodes) implements Check {
    @Override
    public List<Finding> run() {
        List<Finding> found = new ArrayList<>(compareGroups());
        found.addAll(compareMembers());
        return found;
    }

    private List<Finding> compareGroups() {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        for (RunningNode node : nodes) {
            if (node.raft().group() != null) {
                groups.computeIfAbsent(node.raft().group(), first -> new ArrayList<>())
                        .add(node.name());
            }
        }
        if (groups.size() < 2) {
            return List.of();
        }
        String names =
                groups.values().stream().map(one -> String.join(", ", one)).collect(Collectors.joining(" and "));
        return List.of(Finding.problem(
                "The persistent entries are in Raft groups that were formed separately: " + names + ".",
                "keep one group; at each other node, run rollcall snapshot save --stale FILE, and restart it without"
                        + " its directory below data-dir"));
    }

    private List<Finding> compareMembers() {
        List<Member> configured = config.get(Keys.RAFT_MEMBERS);
        Set<String> running = new HashSet<>();
        for (RunningNode node : nodes) {
            for (RaftDocument.Member member : node.raft().members()) {
                running.add(member.name());
            }
        }
        List<Finding> found = new ArrayList<>();
        if (configured.isEmpty() || running.isEmpty()) {
            return found;
        }
        for (Member member : configured) {
            if (!running.remove(member.id())) {
                found.add(Finding.problem(
                        "raft.members names " + member.id() + ", which is no member of the running group.",
                        "rollcall raft add " + member.id() + "@" + member.address()));
            }
        }
        for (String more : running) {
            found.add(Finding.problem(
                    "The running group has the member " + more + ", which raft.members does not name.",
                    "rollcall raft remove " + more + "   (or add it to raft.members)"));
        }
        return found;
    }
}
