package io.rollcall.raft.group;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.disk.Failures;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.log.DurableFile;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.transport.RaftPeers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the members that an operator named when the group was recovered. A member is added once it runs and waits for
 * that. A file lists those that are still to come. State belongs to the loop of the {@link EngineSupervisor}; requests
 * to the members block, so they run on another one.
 */
public final class InvitedMembers {
    private static final Logger log = LoggerFactory.getLogger(InvitedMembers.class);
    public static final String NAME = "raft-invited";

    private final Path dataDir;
    private final MembershipChanges changes;
    private final Loop loop;
    private final Loop requests;
    private final List<Member> expected = new ArrayList<>();
    private boolean isAsking;

    InvitedMembers(Path dataDir, MembershipChanges changes, Loop loop, Loop requests) {
        this.dataDir = dataDir;
        this.changes = changes;
        this.loop = loop;
        this.requests = requests;
    }

    /** Writes the file that {@link #load} reads, and returns its path. */
    public static Path write(Path dataDir, List<Member> members) throws IOException {
        Path file = dataDir.resolve(NAME);
        String lines = members.stream()
                .map(member -> member.id() + "@" + member.address() + "\n")
                .collect(Collectors.joining());
        DurableFile.write(file, lines);
        return file;
    }

    void load() throws IOException {
        Path file = dataDir.resolve(NAME);
        expected.clear();
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                int at = line.indexOf('@');
                expected.add(Member.at(line.substring(0, at), line.substring(at + 1)));
            }
        }
    }

    /** Called once a second. */
    void check(Engine running) {
        if (expected.isEmpty() || isAsking || !running.group().leads()) {
            return;
        }
        if (expected.removeIf(
                member -> RaftPeers.find(running.group().members(), member.id()).isPresent())) {
            save();
        }
        isAsking = true;
        List<Member> asked = List.copyOf(expected);
        requests.execute(() -> addFirst(running, asked));
    }

    private void addFirst(Engine running, List<Member> asked) {
        for (Member member : asked) {
            if (isWaiting(running, member)) {
                CompletableFuture<?> _ =
                        changes.add(member).whenComplete((result, failed) -> loop.execute(() -> added(member, result)));
                return;
            }
        }
        loop.execute(() -> isAsking = false);
    }

    private void added(Member member, @Nullable MembershipResult result) {
        isAsking = false;
        if (result instanceof MembershipResult.Done) {
            log.info("persistent entries: added {} to the recovered group", member.id());
        } else {
            log.debug("{} is not added yet: {}", member.id(), result);
        }
    }

    private static boolean isWaiting(Engine running, Member member) {
        try {
            running.rpc().addRaftPeers(List.of(RaftPeers.of(member)));
            return running.client().groupInfo(RaftPeerId.valueOf(member.id())).isPresent();
        } catch (IOException | RuntimeException absent) {
            return false;
        }
    }

    private void save() {
        try {
            if (expected.isEmpty()) {
                Files.deleteIfExists(dataDir.resolve(NAME));
            } else {
                write(dataDir, expected);
            }
        } catch (IOException failed) {
            log.warn(
                    "{} still names members that have joined, which does no harm: {}",
                    dataDir.resolve(NAME),
                    Failures.reason(failed));
        }
    }
}
