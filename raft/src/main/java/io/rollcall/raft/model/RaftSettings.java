package io.rollcall.raft.model;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the durable store.
 *
 * @param self permanent id of this member
 * @param cluster name that all members share; members with another name are refused
 * @param members all members, including this one; empty for a node without other members
 * @param election lower bound of the election timeout; the upper bound is twice as long
 * @param bind local address on which this member's port listens; null for the one in {@code members}
 * @param isSecured whether the node protects its entries with logins or TLS, which the Raft port must not bypass
 */
public record RaftSettings(
        String self,
        String cluster,
        Path dataDir,
        List<Member> members,
        PeerSecurity security,
        Duration election,
        Limits limits,
        @Nullable String bind,
        boolean isSecured) {

    /** For the answer to a command, a barrier, or a question to another member. */
    public static final Duration TIME_LIMIT = Duration.ofMillis(1_900);

    public static final String ENGINE_DIRECTORY = "raft";

    private static final int MOST_MEMBERS = 9;

    public RaftSettings {
        Member.requireId(self);
        if (cluster.isBlank() || cluster.length() > 255 || cluster.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "the cluster's name is blank, longer than 255 characters, or has control characters");
        }
        members = List.copyOf(members);
        requireMembers(members, security);
        if (!members.isEmpty()
                && members.stream().noneMatch(member -> member.id().equals(self))) {
            throw new IllegalArgumentException("this member, " + self + ", is not among the raft members "
                    + members.stream().map(Member::id).toList());
        }
        if (bind != null) {
            requireBind(bind, members, security);
        }
    }

    public static void requireMembers(List<Member> members, PeerSecurity security) {
        if (members.size() > MOST_MEMBERS) {
            throw new IllegalArgumentException(
                    members.size() + " raft members; more than " + MOST_MEMBERS + " only make every write slower");
        }
        Set<String> ids = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (Member member : members) {
            if (!ids.add(member.id())) {
                throw new IllegalArgumentException("raft member " + member.id() + " is named twice");
            }
            if (!addresses.add(member.address())) {
                throw new IllegalArgumentException("two raft members have the address " + member.address());
            }
            if (security instanceof PeerSecurity.LoopbackOnly && members.size() > 1 && !member.isLoopback()) {
                throw new IllegalArgumentException("raft member " + member.id() + " at " + member.address()
                        + " is not on loopback, and there is no TLS between members: anyone who reaches that port could"
                        + " write into the log. Give key, certificates and trusted CAs, or say that insecure"
                        + " is meant");
            }
        }
    }

    private static void requireBind(String bind, List<Member> members, PeerSecurity security) {
        if (members.isEmpty()) {
            throw new IllegalArgumentException(
                    "a node without raft.members opens no Raft port: set raft.members, or leave this out");
        }
        boolean hasPort = bind.indexOf(':') >= 0 && bind.indexOf(':') == bind.lastIndexOf(':');
        if (!Member.isHost(bind) || hasPort) {
            throw new IllegalArgumentException(
                    "'" + bind + "' is not an address; the port is the one that raft.members has for this node");
        }
        if (security instanceof PeerSecurity.LoopbackOnly && !Member.isLoopback(bind)) {
            throw new IllegalArgumentException("anyone who reaches the Raft port on " + bind
                    + " could write into the log, because there is no TLS between members. Set raft.tls-key-file,"
                    + " raft.tls-certificates-file and raft.tls-trusted-file, or insecure");
        }
    }

    public RaftSettings listeningOn(String address) {
        return new RaftSettings(self, cluster, dataDir, members, security, election, limits, address, isSecured);
    }

    public boolean isAlone() {
        return members.size() <= 1;
    }

    /**
     * Whether this member opens its port. No member could call one without an address. The lone member of a secured node
     * opens only a port with TLS, because each user of its machine could write through any other.
     *
     * @param hasOthersInLog whether the log names other members, which the settings may lack
     */
    public boolean opensPort(boolean hasOthersInLog) {
        boolean bypassesGuard = isSecured && !(security instanceof PeerSecurity.MutualTls);
        return !members.isEmpty() && (!bypassesGuard || !isAlone() || hasOthersInLog);
    }

    public List<Member> others() {
        return members.stream().filter(member -> !member.id().equals(self)).toList();
    }

    public Optional<Member> selfMember() {
        return members.stream().filter(member -> member.id().equals(self)).findFirst();
    }

    /** Address on which this member's engine listens. Without TLS or {@code insecure}, it is always on loopback. */
    public String listeningHost() {
        if (bind != null) {
            return bind;
        }
        return selfMember()
                .filter(member -> member.isLoopback() || !(security instanceof PeerSecurity.LoopbackOnly))
                .map(Member::host)
                .orElse("127.0.0.1");
    }

    /** Derived from the cluster's name, so that only members of the same cluster share it. */
    public UUID groupId() {
        return groupId(cluster);
    }

    public static UUID groupId(String cluster) {
        return UUID.nameUUIDFromBytes(("rollcall raft " + cluster).getBytes(StandardCharsets.UTF_8));
    }

    public Path engineDirectory() {
        return dataDir.resolve(ENGINE_DIRECTORY);
    }

    public Path groupDirectory() {
        return groupDirectory(dataDir, cluster);
    }

    /** Directory with the log and the snapshots of a member. */
    public static Path groupDirectory(Path dataDir, String cluster) {
        return dataDir.resolve(ENGINE_DIRECTORY).resolve(groupId(cluster).toString());
    }

    /** Whether the data directory has a log of this group. */
    public boolean hasLog() {
        return Files.exists(groupDirectory());
    }

    /**
     * Sizes and counts.
     *
     * @param leastDiskBytes writes are refused if less disk space is usable
     * @param maxEntries maximum number of persistent entries
     * @param snapshotAfterEntries log entries from one snapshot to the next
     * @param keptLogEntries log entries kept before a snapshot, for members that lag a little
     */
    public record Limits(long leastDiskBytes, int maxEntries, long snapshotAfterEntries, long keptLogEntries) {}
}
