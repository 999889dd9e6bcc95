package io.rollcall.server.node;

import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;

/** The address of this node's HTTP port. */
public final class HttpAddress {
    private static final int FIRST_UNPRIVILEGED = 1_024;

    private HttpAddress() {}

    /** The URL at which a program on this machine reaches the node, without a slash at its end. */
    public static String url(Config config, int port) {
        String bind = config.get(Keys.BIND);
        // Loopback is a whole network on Linux: localhost does not reach a server on 127.0.0.2.
        boolean local = bind.equals("127.0.0.1") || bind.equals("0.0.0.0");
        String scheme = config.get(Keys.TLS_KEY_FILE).isPresent() ? "https" : "http";
        return scheme + "://" + HostAndPort.join(local ? "localhost" : bind, port);
    }

    /** Returns why the node could not listen, and the key that must change; empty if the port is in use. */
    public static Optional<String> wrongKey(Config config, IOException failed) {
        String host = config.get(Keys.BIND);
        if (!canListen(host)) {
            return Optional.of(config.named(Keys.BIND) + ": " + host
                    + " is not an address of this machine; use one that is, or 0.0.0.0 for all of them");
        }
        int port = config.get(Keys.PORT);
        if (port > 0
                && port < FIRST_UNPRIVILEGED
                && String.valueOf(failed.getMessage()).contains("denied")) {
            return Optional.of(config.named(Keys.PORT) + ": user " + System.getProperty("user.name")
                    + " may not open port " + port + "; use a port from " + FIRST_UNPRIVILEGED + " on");
        }
        return Optional.empty();
    }

    private static boolean canListen(String host) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(host, 0));
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Adds what to do to a failure to listen. Throws {@link InvalidConfigException} if no later try can succeed. */
    static IOException explained(Config config, IOException failed) {
        Optional<String> wrongKey = wrongKey(config, failed);
        if (wrongKey.isPresent()) {
            throw new InvalidConfigException(wrongKey.get());
        }
        return new IOException(
                "cannot listen on " + config.get(Keys.BIND) + " port " + config.get(Keys.PORT) + " ("
                        + failed.getMessage() + "); is another registry running? --port 0 picks a free port",
                failed);
    }
}
