package io.rollcall.raft.engine;

import io.rollcall.raft.disk.ObstacleException;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.RaftSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * Tests the address that the engine will listen on. The engine itself would only report that it does not start, with
 * six stack traces at each attempt.
 */
final class ListeningPort {
    private ListeningPort() {}

    static void require(RaftSettings settings) throws ObstacleException {
        Member self = settings.selfMember().orElse(null);
        if (self == null) {
            return; // The system picks a port.
        }
        String host = settings.listeningHost();
        if (new InetSocketAddress(host, 0).isUnresolved()) {
            throw new ObstacleException("the Raft port cannot be opened: no address is known for the host name " + host
                    + " of " + where(settings, self));
        }
        try {
            listen(host, self.port());
        } catch (IOException failed) {
            throw new ObstacleException(
                    isOfThisMachine(host)
                            ? "the Raft port " + self.port() + " on " + host + " cannot be opened: "
                                    + failed.getMessage() + ". Stop the process that uses it, or give "
                                    + where(settings, self) + " another port"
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

    private static boolean isOfThisMachine(String host) {
        try {
            listen(host, 0);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static void listen(String host, int port) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            // Like the engine, so that recently closed connections do not block the port.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(host, port));
        }
    }
}
