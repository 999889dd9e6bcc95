package io.rollcall.server.diagnosis.findings;

import static io.rollcall.server.diagnosis.findings.Sentences.lookAt;
import static io.rollcall.server.platform.logging.Words.ended;

import io.rollcall.server.api.RaftDocument;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.logging.Words;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges the Raft group as one node sees it. Each finding names that node, because the others may be a working
 * majority. A group that works, but has no member to spare, gets only a note.
 */
public final class RaftRules {
    private static final Set<String> WITHOUT_GROUP = Set.of("NONE", "ASLEEP");
    private static final String STATUS = lookAt("rollcall raft status");

    private RaftRules() {}

    public static List<Finding> of(RaftDocument raft) {
        return of(raft, Set.of());
    }

    /**
     * Returns the findings for one node. Links to the {@code stalled} members are not reported, because a hanging disk
     * already explains why such a member is silent.
     */
    static List<Finding> of(RaftDocument raft, Set<String> stalled) {
        if (raft.hasStalledDisk()) {
            // A node with a stalled disk has an outdated view of the other members.
            return refusedWrites(raft).stream().toList();
        }
        List<RaftDocument.Member> judged = raft.members().stream()
                .filter(member -> !stalled.contains(member.name()))
                .toList();
        return Stream.of(
                        refusedWrites(raft).stream(),
                        fullDisk(raft).stream(),
                        differentEntries(raft),
                        oldEntries(raft).stream(),
                        judged.stream().flatMap(member -> link(raft, member).stream()),
                        reserve(raft, judged).stream())
                .flatMap(found -> found)
                .toList();
    }

    /**
     * Returns a finding if the node has a Raft group but accepts no writes. Its text contains {@link RaftDocument#why}.
     */
    public static Optional<Finding> refusedWrites(RaftDocument raft) {
        String node = "Node " + raft.self();
        if (raft.hasStalledDisk()) {
            return Optional.of(Finding.problem(
                    ended(node + " cannot store persistent entries: " + raft.why()),
                    lookAt("that disk, and the kernel's log at node " + raft.self())));
        }
        return obstacle(raft)
                .map(why -> Finding.problem(
                        ended(node + " cannot change persistent entries: " + Objects.toString(raft.why(), why)),
                        STATUS));
    }

    private static Optional<String> obstacle(RaftDocument raft) {
        String leader = raft.leader();
        if (WITHOUT_GROUP.contains(raft.state())) {
            return Optional.empty();
        }
        if (leader == null) {
            return Optional.of("it knows no leader");
        }
        if (!raft.state().equals("RUNNING")) {
            return Optional.of("it is in the state " + Words.words(raft.state()));
        }
        if (leader.equals(raft.self())) {
            return spareMembers(raft) < 0 ? Optional.of("it reaches no majority of the members") : Optional.empty();
        }
        // A follower writes through the leader, and needs no other member.
        return unreachable(raft.members()).contains(leader)
                ? Optional.of("it cannot reach the Raft port of the leader, " + leader)
                : Optional.empty();
    }

    /** Explains a broken link to a member; empty if its cause is unknown. */
    private static Optional<Finding> link(RaftDocument raft, RaftDocument.Member member) {
        String self = "node " + raft.self();
        String other = member.name();
        String port = "the Raft port of " + other + " (" + member.address() + ")";
        return switch (String.valueOf(member.link())) {
            case "UNRESOLVED" ->
                Optional.of(Finding.problem(
                        "Node " + raft.self() + " cannot call " + port + ": DNS does not resolve the name.",
                        lookAt("DNS at " + self + ", and its setting 'raft.members'")));
            case "TLS_FAILED" ->
                Optional.of(Finding.problem(
                        "Node " + raft.self() + " cannot call " + port + ": the TLS handshake fails.",
                        lookAt("the logs and the Raft certificates of both nodes")));
            case "ONLY_INCOMING" ->
                Optional.of(Finding.problem(
                        "One-way link: " + self + " cannot call " + port + ", but " + other + " calls it.",
                        lookAt("the firewall from " + self + " to that port, and that address in 'raft.members'")));
            // Only the other member knows the cause.
            case "ONLY_OUTGOING" ->
                Optional.of(Finding.note(
                        "Node " + other + " responds to " + self + ", but never calls its Raft port.",
                        lookAt("what node " + other + " reports")));
            default -> Optional.empty();
        };
    }

    private static Optional<Finding> fullDisk(RaftDocument raft) {
        return Optional.ofNullable(raft.disk())
                .filter(RaftDocument.Disk::nearlyFull)
                .map(disk -> Finding.problem(
                        "The disk of node " + raft.self() + " is nearly full, so it rejects persistent writes.",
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

    private static Optional<Finding> reserve(RaftDocument raft, List<RaftDocument.Member> judged) {
        if (!raft.state().equals("RUNNING")) {
            return Optional.empty();
        }
        String risk = " One more failure stops changes of persistent entries.";
        List<String> unreachable = unreachable(
                judged.stream().filter(member -> link(raft, member).isEmpty()).toList());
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

    private static List<String> unreachable(List<RaftDocument.Member> members) {
        return members.stream()
                .filter(member -> Boolean.FALSE.equals(member.reachable()))
                .map(RaftDocument.Member::name)
                .toList();
    }

    /** Returns how many more members may fail; negative if the majority is lost. */
    private static int spareMembers(RaftDocument raft) {
        return (raft.members().size() - 1) / 2 - unreachable(raft.members()).size();
    }
}
