package io.rollcall.raft.recovery;

import io.rollcall.raft.disk.AppliedMark;
import io.rollcall.raft.disk.DirectoryLock;
import io.rollcall.raft.disk.EngineFiles;
import io.rollcall.raft.disk.MemberFile;
import io.rollcall.raft.disk.MemberFile.Bootstrap;
import io.rollcall.raft.disk.MemberFile.Owner;
import io.rollcall.raft.group.InvitedMembers;
import io.rollcall.raft.log.DurableFile;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus.MemberAt;
import io.rollcall.raft.transport.RaftPeers;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.FileUtils;

/**
 * Makes a new group from the data of one member, after the majority of its group was lost for good. The new group has
 * another name, so members of the old one that come back can neither outvote it nor write into its log. Holds the lock
 * of the directory.
 */
public final class GroupRecovery implements AutoCloseable {
    /** Receives the data of the new group. Exists until the recovery is complete. */
    static final String UNFINISHED = "raft-recovered.part";

    /** A file in {@link #UNFINISHED} with the path of the old files. */
    static final String OLD_FILES = "old-files";

    private final Closeable lock;
    private final List<StoppedMember> survivors;

    private GroupRecovery(Closeable lock, List<StoppedMember> survivors) {
        this.lock = lock;
        this.survivors = survivors;
    }

    /**
     * Reads the directories of stopped members. Changes nothing, but for undoing an earlier recovery that was
     * interrupted.
     *
     * @param directories the first one is that of the member to recover; the others are compared with it
     * @throws IOException if a directory cannot be read, is damaged or is in use; the message says which
     * @throws IllegalArgumentException if the directories do not belong to one group
     */
    public static GroupRecovery open(List<Path> directories) throws IOException {
        Path first = directories.get(0);
        if (Files.notExists(first.resolve(UNFINISHED))) {
            // Read once before the lock, which creates a file, because the directory may be the wrong one.
            StoppedMember.read(first);
        }
        Closeable lock = DirectoryLock.acquire(first);
        try {
            undoInterrupted(first);
            List<StoppedMember> survivors = new ArrayList<>();
            for (Path directory : directories) {
                StoppedMember survivor = StoppedMember.read(directory);
                survivors.add(survivor);
                if (!survivor.cluster().equals(survivors.get(0).cluster())) {
                    throw new IllegalArgumentException(directory + " belongs to the group " + survivor.cluster()
                            + ", and " + first + " to " + survivors.get(0).cluster());
                }
            }
            return new GroupRecovery(lock, List.copyOf(survivors));
        } catch (IOException | RuntimeException failed) {
            lock.close();
            throw failed;
        }
    }

    /**
     * Puts the old files back if a recovery was interrupted while it replaced them. There is nothing to undo if the old
     * log is in place, or if the member belongs to the new group already.
     */
    private static void undoInterrupted(Path directory) throws IOException {
        Path unfinished = directory.resolve(UNFINISHED);
        if (Files.notExists(unfinished.resolve(OLD_FILES))) {
            return;
        }
        Path old = directory.resolve(Files.readString(unfinished.resolve(OLD_FILES)));
        Path oldEngine = old.resolve(RaftSettings.ENGINE_DIRECTORY);
        if (Files.notExists(oldEngine)) {
            return;
        }
        Path file = directory.resolve(MemberFile.NAME);
        String cluster = MemberFile.readOwner(old.resolve(MemberFile.NAME)).cluster();
        if (Files.notExists(file)) {
            // The node was started meanwhile, and waits for the other members.
            Files.copy(old.resolve(MemberFile.NAME), file, StandardCopyOption.COPY_ATTRIBUTES);
            DurableFile.force(file);
        }
        if (!MemberFile.readOwner(file).cluster().equals(cluster)
                || Files.exists(RaftSettings.groupDirectory(directory, cluster))) {
            return;
        }
        Path engine = directory.resolve(RaftSettings.ENGINE_DIRECTORY);
        if (Files.exists(engine)) {
            move(engine, unfinished.resolve("undone"));
        }
        Files.deleteIfExists(directory.resolve(InvitedMembers.NAME));
        move(oldEngine, engine);
        FileUtils.deleteFully(old);
    }

    public List<StoppedMember> survivors() {
        return survivors;
    }

    public StoppedMember member() {
        return survivors.get(0);
    }

    /** The survivor with the newest log; the member itself if no other one has more. It has the entries to recover. */
    public StoppedMember newest() {
        return survivors.stream()
                .reduce((newest, next) -> newest.isAsCompleteAs(next) ? newest : next)
                .orElseThrow();
    }

    /**
     * Replaces the data of the member by a group in which it is alone. If this is interrupted, the member either starts
     * as before, or reports that its log is missing, and the next {@link #open} puts the log back.
     *
     * @param invited members that the new group adds by itself, once they run without data
     * @param old receives the old files; must not exist yet, and be on the same file system
     */
    public void run(String cluster, List<Member> invited, Path old) throws IOException {
        Path directory = member().directory();
        Path file = directory.resolve(MemberFile.NAME);
        UserPrincipal owner = Files.getOwner(file);
        Path made = directory.resolve(UNFINISHED);
        FileUtils.deleteFully(made);
        StoppedMember newest = newest();
        EngineFiles.write(
                RaftSettings.groupDirectory(made, cluster), self(), newest.term(), newest.index(), newest.state());
        giveTo(owner, made);
        Files.createDirectory(old);
        Files.copy(file, old.resolve(MemberFile.NAME));
        giveTo(owner, old);
        // Each step is on the disk before the next one, so a power failure is no worse than an interruption.
        DurableFile.forceAll(made);
        DurableFile.forceAll(old);
        DurableFile.force(directory);
        DurableFile.write(made.resolve(OLD_FILES), directory.relativize(old).toString());
        if (!invited.isEmpty()) {
            giveTo(owner, InvitedMembers.write(directory, invited));
        }
        Path engine = directory.resolve(RaftSettings.ENGINE_DIRECTORY);
        move(engine, old.resolve(RaftSettings.ENGINE_DIRECTORY));
        move(made.resolve(RaftSettings.ENGINE_DIRECTORY), engine);
        MemberFile.write(file, new Owner(member().id(), cluster, Bootstrap.JOINED));
        giveTo(owner, file);
        giveTo(owner, directory.resolve(DirectoryLock.NAME));
        // Moved last: without this file, a member whose log is missing would begin an empty one.
        Path mark = directory.resolve(AppliedMark.NAME);
        if (Files.exists(mark)) {
            move(mark, old.resolve(AppliedMark.NAME));
        }
        FileUtils.deleteFully(made);
    }

    /** Never replaces {@code to}. Forces both directories. */
    private static void move(Path from, Path to) throws IOException {
        Files.move(from, to);
        DurableFile.force(to.resolveSibling("."));
        DurableFile.force(from.resolveSibling("."));
    }

    private RaftPeer self() {
        return member().members().stream()
                .filter(known ->
                        known.id().equals(member().id()) && !known.address().isEmpty())
                .map(known -> RaftPeers.of(Member.at(known.id(), known.address())))
                .findFirst()
                .orElseGet(() -> RaftPeer.newBuilder().setId(member().id()).build());
    }

    /** The other members of the old group. */
    public List<MemberAt> others() {
        return newest().members().stream()
                .filter(known -> !known.id().equals(member().id()))
                .toList();
    }

    /** Operators often run this as root, and the node as another user. */
    private static void giveTo(UserPrincipal owner, Path root) throws IOException {
        if (!Files.getOwner(root).equals(owner)) {
            try (Stream<Path> paths = Files.walk(root)) {
                for (Path path : paths.toList()) {
                    Files.setOwner(path, owner);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
