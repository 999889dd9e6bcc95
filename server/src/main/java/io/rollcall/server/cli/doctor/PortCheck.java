package io.rollcall.server.cli.doctor;

import io.rollcall.raft.model.Member;
import io.rollcall.server.cli.demo.FreePorts;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.HttpAddress;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.network.PortOwner;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Checks whether the ports of a node are free, and otherwise names the process that listens there. */
record PortCheck(Config config) implements Check {
    @Override
    public List<Finding> run() {
        List<Finding> found = new ArrayList<>();
        int port = config.get(Keys.PORT);
        found.add(check(config.get(Keys.BIND), port, Keys.PORT));
        List<Member> members = config.get(Keys.RAFT_MEMBERS);
        if (members.size() > 1) {
            members.stream()
                    .filter(member -> member.id().equals(config.get(Keys.NAME)))
                    .forEach(self -> found.add(check(
                            config.get(Keys.RAFT_BIND).orElse(self.host()),
                            self.port(),
                            Keys.RAFT_MEMBERS,
                            free -> new ConfigLine(config)
                                    .withRaftPorts(each -> each.equals(self) ? free : each.port()))));
        }
        for (Feature feature : Features.on(Features.ALL, config)) {
            feature.ports(config).forEach(own -> found.add(check(own)));
        }
        return found;
    }

    private Finding check(Feature.OwnPort port) {
        Finding tcp = check(port.host(), port.number(), port.key());
        if (tcp.result() != Finding.Result.OK || port.transport() == Feature.OwnPort.Transport.TCP) {
            return tcp;
        }
        try {
            new DatagramSocket(new InetSocketAddress(port.host(), port.number())).close();
            return tcp;
        } catch (IOException failed) {
            return Finding.problem(
                    "UDP port " + port.number() + " cannot be opened (" + failed.getMessage() + ").",
                    new ConfigLine(config).with(port.key(), Integer.toString(freeAfter(port.number()))));
        }
    }

    private Finding check(String host, int port, Key<?> key) {
        return check(host, port, key, free -> new ConfigLine(config).with(key, Integer.toString(free)));
    }

    /** @param change the line that sets another port */
    private Finding check(String host, int port, Key<?> key, IntFunction<String> change) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(host, port));
            return Finding.ok(port == 0 ? "The node will pick a free port." : "Port " + port + " is free.");
        } catch (IOException failed) {
            Optional<String> wrong = key.equals(Keys.PORT) ? HttpAddress.wrongKey(config, failed) : Optional.empty();
            if (wrong.isPresent()) {
                return Finding.problem(wrong.get());
            }
            if (!(failed instanceof BindException) || !isInUse(failed)) {
                return Finding.problem(
                        key.name() + ": this machine cannot listen on " + host + " port " + port + " ("
                                + failed.getMessage() + ").",
                        key.equals(Keys.RAFT_MEMBERS)
                                ? new ConfigLine(config).with(Keys.RAFT_BIND, "0.0.0.0")
                                : "use an address of this machine, and a port from 1024 on");
            }
        }
        Optional<PortOwner> owner = PortOwner.of(port);
        String used = "Port " + port + " is in use by "
                + owner.map(PortOwner::toString).orElse("another process");
        return owner.filter(PortOwner::isNode).isPresent()
                ? Finding.note(used + ". That is right if it is this node.")
                : Finding.problem(used + ".", change.apply(freeAfter(port)));
    }

    static boolean isInUse(IOException failed) {
        return String.valueOf(failed.getMessage()).contains("in use");
    }

    private static int freeAfter(int port) {
        try {
            return FreePorts.find(List.of(port + 1)).get(0);
        } catch (IOException none) {
            return port + 1;
        }
    }
}
