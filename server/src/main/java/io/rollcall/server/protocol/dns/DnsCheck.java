package io.rollcall.server.protocol.dns;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.network.Networks;
import java.io.IOException;
import java.net.InetAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;

/** What {@code doctor} checks of DNS, apart from its port. */
record DnsCheck(Config config) {

    List<Finding> run() {
        List<Finding> found = new ArrayList<>(List.of(audience()));
        String domain = config.get(DnsFeature.DOMAIN);
        if (domain.equals("local") || domain.endsWith(".local")) {
            found.add(
                    Finding.note("Many systems resolve names below .local by multicast, and never ask DNS for them."));
        }
        if (config.get(Keys.ACCESS_FILE).isPresent()) {
            found.add(Finding.note("DNS has no authentication: clients in dns.allow see the addresses and ports of the"
                    + " namespaces in dns.namespaces, by default public."));
        }
        int bytes = receiveBuffer();
        if (bytes < DnsServer.RECEIVE_BUFFER / 2) {
            found.add(Finding.note("This system gives DNS a receive buffer of " + bytes / 1_024
                    + " KiB, so bursts of hundreds of queries lose some. On Linux: sysctl -w net.core.rmem_max="
                    + DnsServer.RECEIVE_BUFFER));
        }
        return found;
    }

    private Finding audience() {
        InetAddress address = DnsFeature.address(config);
        Networks allowed = config.get(DnsFeature.ALLOW);
        if (address.isLoopbackAddress()) {
            return allowed.isLoopbackOnly()
                    ? Finding.ok("DNS serves only this machine.")
                    : Finding.problem(
                            "dns.allow names other machines, but DNS listens only on loopback.",
                            "dns.bind: an address of this machine in those networks");
        }
        if (allowed.isEverybody() || allowed.isLoopbackOnly()) {
            return Finding.problem(
                    allowed.isEverybody()
                            ? "dns.allow admits every address: anyone can read addresses, and reflect traffic at others."
                            : "dns.bind can be reached by other machines, but dns.allow admits none of them.",
                    "dns.allow: the networks of your proxies, such as loopback,10.0.0.0/8");
        }
        return Finding.ok("DNS serves only " + config.shown(DnsFeature.ALLOW) + ".");
    }

    /** The size that the system grants; the wanted size if no socket can be opened, which the port's check reports. */
    private static int receiveBuffer() {
        try (DatagramChannel channel = DatagramChannel.open()) {
            return channel.setOption(StandardSocketOptions.SO_RCVBUF, DnsServer.RECEIVE_BUFFER)
                    .getOption(StandardSocketOptions.SO_RCVBUF);
        } catch (IOException failed) {
            return DnsServer.RECEIVE_BUFFER;
        }
    }
}
