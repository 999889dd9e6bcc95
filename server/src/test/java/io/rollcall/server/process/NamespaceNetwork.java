package io.rollcall.server.process;

import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs each node in its own Linux network namespace, with its own address on a bridge. There nftables drops and
 * rejects packets, as a real network does.
 */
public final class NamespaceNetwork implements ClusterNetwork {
    private static final String BRIDGE = "rcbr";
    private static final String SUBNET = "10.231.77.";
    private static final int PORT = 8_761;
    private static final String TABLE = "inet rollcall";
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Creates the network. Skips the test if this machine cannot. */
    public NamespaceNetwork() {
        Needs.root("create network namespaces");
        Needs.program("ip", "apt-get install iproute2");
        Needs.program("nft", "apt-get install nftables");
        sweep();
        attempt("ip netns add rcprobe").ifPresent(why -> Needs.that(false, "no network namespaces: " + why));
        run("ip netns del rcprobe");
        run("ip link add " + BRIDGE + " type bridge");
        run("ip addr add " + SUBNET + "1/24 dev " + BRIDGE);
        run("ip link set " + BRIDGE + " up");
        for (String node : NODES) {
            run("ip netns add " + namespace(node));
            run("ip link add rcv" + node + " type veth peer name eth0 netns " + namespace(node));
            run("ip link set rcv" + node + " master " + BRIDGE + " up");
            in(node, "ip addr add " + host(node) + "/24 dev eth0");
            in(node, "ip link set eth0 up");
            in(node, "ip link set lo up");
        }
    }

    private static String namespace(String node) {
        return "rollcall-" + node;
    }

    @Override
    public String host(String node) {
        return SUBNET + (11 + NODES.indexOf(node));
    }

    @Override
    public int port(String node) {
        return PORT;
    }

    @Override
    public String peer(String from, String to) {
        return "http://" + host(to) + ":" + PORT;
    }

    @Override
    public List<String> launcher(String node) {
        return List.of("ip", "netns", "exec", namespace(node));
    }

    @Override
    public void lose(String from, String to) {
        rule(to, "input ip saddr " + host(from) + " drop");
    }

    @Override
    public void cut(String one, String other) {
        rule(one, "output ip daddr " + host(other) + " meta l4proto tcp reject with tcp reset");
        rule(one, "input ip saddr " + host(other) + " meta l4proto tcp reject with tcp reset");
    }

    private static void rule(String node, String rule) {
        in(node, "nft add table " + TABLE);
        for (String chain : List.of("input", "output")) {
            in(node, "nft add chain " + TABLE + " " + chain + " { type filter hook " + chain + " priority 0 ; }");
        }
        in(node, "nft add rule " + TABLE + " " + rule);
    }

    /** Rejects all packets with a reset while the rules are active. Later connections succeed. */
    @Override
    public void reset() {
        cut("a", "b");
        cut("b", "c");
        cut("c", "a");
        NODES.forEach(node -> in(node, "nft delete table " + TABLE));
    }

    @Override
    public void delay(Duration by) {
        for (String node : NODES) {
            Optional<String> refused = attempt("ip netns exec " + namespace(node)
                    + " tc qdisc replace dev eth0 root netem delay " + by.toMillis() + "ms");
            refused.ifPresent(why -> System.out.println("no delay at node " + node + ": " + why));
        }
    }

    @Override
    public void heal() {
        for (String node : NODES) {
            attempt("ip netns exec " + namespace(node) + " nft delete table " + TABLE);
            attempt("ip netns exec " + namespace(node) + " tc qdisc del dev eth0 root");
        }
    }

    @Override
    public void close() {
        sweep();
    }

    /** Removes the namespaces and the bridge of this run or of an aborted one. */
    private static void sweep() {
        NODES.forEach(node -> attempt("ip netns del " + namespace(node)));
        NODES.forEach(node -> attempt("ip link del rcv" + node));
        attempt("ip link del " + BRIDGE);
    }

    private static void in(String node, String command) {
        run("ip netns exec " + namespace(node) + " " + command);
    }

    private static void run(String command) {
        TestProcess.run(PATIENCE, List.of(command.split(" ", -1)));
    }

    /** Runs a command, and returns the reason if it failed. */
    private static Optional<String> attempt(String command) {
        try {
            run(command);
            return Optional.empty();
        } catch (IllegalStateException | UncheckedIOException failed) {
            return Optional.of(String.valueOf(failed.getMessage()));
        }
    }
}
