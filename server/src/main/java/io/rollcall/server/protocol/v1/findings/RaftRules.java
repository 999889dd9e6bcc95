package io.rollcall.server.protocol.v1.findings;

import static io.rollcall.server.protocol.v1.findings.Sentences.ended;
import static io.rollcall.server.protocol.v1.findings.Sentences.lookAt;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.protocol.v1.document.RaftDocument;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges the Raft group as one node sees it. A group that works, but has no member to spare, gets only a note. */
public final class RaftRules {
    private static final Set<String> WITHOUT_GROUP = Set.of("NONE", "ASLEEP");
    private static final String STATUS = lookAt("rollcall raft status");

    private RaftRules() {}

    public static List<Finding> of(RaftDocument raft) {
        return Stream.of(
                        refusedWrites(raft).stream(),
                        fullDisk(raft).stream(),
                        differentEntries(raft),
                        oldEntries(raft).stream(),
                        reserve(raft).stream())
                .flatMap(found -> found)
                .toList();
    }

    /** Present if the node has a group that takes no writes. The sentence contains {@link RaftDocument#why}. */
    public static Optional<Finding> refusedWrites(RaftDocument raft) {
        boolean works = raft.state().equals("RUNNING") && raft.leader() != null && spareMembers(raft) >= 0;
        if (works || WITHOUT_GROUP.contains(raft.state())) {
            return Optional.empty();
        }
        String why = Objects.toString(raft.why(), "no leader reaches a majority of the members");
        return Optional.of(Finding.problem(ended("Persistent entries cannot be changed: " + why), STATUS));
    }

    private static Optional<Finding> fullDisk(RaftDocument raft) {
        return Optional.ofNullable(raft.disk())
                .filter(RaftDocument.Disk::nearlyFull)
                .map(disk -> Finding.problem(
                        "The disk of node " + raft.self() + " is nearly full, so it refuses persistent writes.",
                        "Free space in its data-dir before you restart it."));
    }

    private static Stream<Finding> differentEntries(RaftDocument raft) {
        return raft.members().stream()
                .filter(RaftDocument.Member::isDifferent)
                .map(member -> Finding.problem(
                        "The persistent entries of node " + raft.self() + " differ from those of member "
                                + member.name() + " at the same log index.",
                        "Start all members. The majority then stops the one that is wrong."));
    }

    private static Optional<Finding> oldEntries(RaftDocument raft) {
        return Optional.ofNullable(raft.staleBecause())
                .map(why -> Finding.problem(
                        ended("The persistent entries of node " + raft.self() + " may be old: " + why), STATUS));
    }

    private static Optional<Finding> reserve(RaftDocument raft) {
        if (!raft.state().equals("RUNNING")) {
            return Optional.empty();
        }
        String risk = " One more failure stops changes of persistent entries.";
        List<String> unreachable = unreachable(raft);
        if (!unreachable.isEmpty()) {
            return Optional.of(Finding.note(
                    "Node " + raft.self() + " cannot reach the Raft port of " + String.join(", ", unreachable) + "."
                            + (spareMembers(raft) == 0 ? risk : ""),
                    "Start the missing members, open their Raft ports, or replace them."));
        }
        return raft.members().size() == 2
                ? Optional.of(Finding.note(
                        "The Raft group has two members. If one fails, persistent entries cannot be changed.",
                        "Add a third member."))
                : Optional.empty();
    }

    private static List<String> unreachable(RaftDocument raft) {
        return raft.members().stream()
                .filter(member -> Boolean.FALSE.equals(member.reachable()))
                .map(RaftDocument.Member::name)
                .toList();
    }

    /** Returns how many more members may fail; negative if the majority is lost. */
    private static int spareMembers(RaftDocument raft) {
        return (raft.members().size() - 1) / 2 - unreachable(raft).size();
    }
}
