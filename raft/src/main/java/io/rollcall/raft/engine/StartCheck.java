package io.rollcall.raft.engine;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.raft.disk.AppliedMark;
import io.rollcall.raft.disk.DataDirectory;
import io.rollcall.raft.disk.EngineFiles;
import io.rollcall.raft.disk.ObstacleException;
import io.rollcall.raft.log.DamagedStoreException;
import io.rollcall.raft.log.LogCheck;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.transport.MemberRpc;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks what the engine needs before it starts. The engine reports its errors badly; these messages say what an
 * operator must do.
 */
public final class StartCheck {
    private static final Logger log = LoggerFactory.getLogger(StartCheck.class);

    private StartCheck() {}

    public static void requireDirectories(RaftSettings settings) throws ObstacleException {
        DataDirectory.require(settings.dataDir());
        DataDirectory.require(settings.engineDirectory());
    }

    /** The engine itself would only report that it does not start, with six stack traces at each attempt. */
    public static void requirePort(RaftSettings settings, KnownHosts hosts) throws ObstacleException {
        Member self = settings.selfMember().orElse(null);
        if (self == null) {
            return; // This member opens no port.
        }
        String host = settings.listeningHost();
        InetAddress address;
        try {
            address = MemberRpc.listeningAddress(settings, hosts);
        } catch (IOException unknown) {
            throw new ObstacleException(
                    "the Raft port cannot be opened: DNS does not resolve the host name " + host + " of "
                            + where(settings, self),
                    unknown);
        }
        try {
            listen(address, self.port());
        } catch (IOException failed) {
            throw new ObstacleException(
                    isOfThisMachine(address)
                            ? "the Raft port " + self.port() + " on " + host + " cannot be opened: "
                                    + failed.getMessage() + ". Stop the process that uses it, or give member "
                                    + self.id() + " in raft.members another port"
                            : notOfThisMachine(settings, self, host),
                    failed);
        }
    }

    private static String notOfThisMachine(RaftSettings settings, Member self, String host) {
        return "the Raft port " + self.port() + " cannot be opened: " + host + ", from " + where(settings, self)
                + ", is not an address of this machine. "
                + (settings.bind() == null
                        ? "Correct it; or, if another machine forwards that port to this one, as for a container, set"
                                + " raft.bind to an address of this machine"
                        : "Use one that is, or 0.0.0.0 for all");
    }

    private static String where(RaftSettings settings, Member self) {
        return settings.bind() == null ? "member " + self.id() + " in raft.members" : "raft.bind";
    }

    private static boolean isOfThisMachine(InetAddress host) {
        try {
            listen(host, 0);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static void listen(InetAddress host, int port) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            // Like the engine, so that recently closed connections do not block the port.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(host, port));
        }
    }

    /** Checks this member's log, and repairs the traces of a crash. */
    public static void requireLog(RaftSettings settings, OptionalLong lastVotedTerm, AppliedMark.Positions applied)
            throws IOException {
        Path directory = settings.groupDirectory();
        // The settings may lack members that were added at run time.
        boolean alone = settings.isAlone() && membersOnDisk(directory) <= 1;
        // A lone member has written everything that it applied, and no other member relies on its votes.
        long written = (alone ? applied.last() : applied.settled()).getIndex();
        OptionalLong voted = alone && lastVotedTerm.isEmpty() ? OptionalLong.of(0) : lastVotedTerm;
        new LogCheck(directory, settings.self(), voted, written)
                .run()
                .forEach(repair -> log.warn("the log of the persistent entries: {}", repair));
    }

    /**
     * Number of members in the engine's configuration file; 0 if there is no such file. If the file is damaged, the
     * engine would only log that, and continue as a member of no group.
     */
    private static int membersOnDisk(Path group) throws IOException {
        Path configuration = EngineFiles.configuration(group);
        if (!Files.exists(configuration)) {
            return 0;
        }
        try (InputStream bytes = Files.newInputStream(configuration)) {
            LogEntryProto entry = LogEntryProto.parseFrom(bytes);
            if (!entry.hasConfigurationEntry()) {
                throw new DamagedStoreException("the file " + configuration + " is damaged: it names no members");
            }
            return entry.getConfigurationEntry().getPeersCount();
        } catch (InvalidProtocolBufferException unreadable) {
            throw new DamagedStoreException("the file " + configuration + " is damaged: " + unreadable.getMessage());
        }
    }
}
