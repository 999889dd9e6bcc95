package io.rollcall.server.system.hosts;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The test's process inside a {@link HostNetwork}, which the test's JVM cannot enter. It serves DNS, and forwards the
 * test's connections from Unix sockets, which work across network namespaces.
 */
public final class Gateway {
    private Gateway() {}

    static UnixDomainSocketAddress socket(Path folder, String host, int port) {
        return UnixDomainSocketAddress.of(folder.resolve(host + "-" + port + ".socket"));
    }

    /**
     * Runs the gateway. The arguments are its own address and the folder of the sockets. It reads one command from each
     * input line, and exits when the input closes.
     */
    public static void main(String[] arguments) throws IOException {
        NameServer names = NameServer.start(InetAddress.getByName(arguments[0]));
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        int done = 0;
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "dns" -> names.become(NameServer.State.valueOf(words[1]));
                case "record" -> names.put(HostNetwork.dnsName(words[1]), InetAddress.getByName(words[2]));
                case "forward" -> {
                    int port = Integer.parseInt(words[2]);
                    SocketRelay.start(
                            socket(Path.of(arguments[1]), words[1], port),
                            () -> new InetSocketAddress(names.get(HostNetwork.dnsName(words[1])), port));
                }
                default -> throw new IllegalArgumentException("unknown command: " + line);
            }
            done++;
            System.out.println("done " + done);
        }
    }
}
