package io.rollcall.server.system.hosts;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A network of hosts on one bridge, with a DNS server and injectable faults. The bridge and a {@link Gateway} are on
 * the test's control host, {@link #DESK}, which no fault affects. No interface leads to the machine's own network, so
 * several tests can run at once.
 */
final class HostNetwork implements AutoCloseable {
    static final String DESK = "desk";
    static final int HTTP_PORT = 8_761;
    static final int RAFT_PORT = 9_761;

    private static final String SUBNET = "10.66.0.";
    private static final String DESK_ADDRESS = SUBNET + 1;

    /**
     * Prepares the mounts of a host. Empty folders are mounted to hide the machine's DNS cache, and to catch the files
     * that libfaketime leaves behind.
     */
    private static final String PREPARE_HOST = """
            for file in resolv.conf nsswitch.conf hosts; do mount -n --bind "$1/$file" "/etc/$file"; done
            for folder in /run/nscd /dev/shm; do [ ! -d $folder ] || mount -n -t tmpfs tmpfs $folder; done
            ip link set lo up
            nft 'add table ip faults; add chain ip faults input { type filter hook input priority 0; }'
            """;

    private final Path folder;
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final List<SocketRelay> relays = new ArrayList<>();
    private final TestProcess gateway;
    private int lastAddress = 1;
    private int commands;

    /** Creates the network and the host {@link #DESK}. Skips the test if this machine cannot create them. */
    HostNetwork(Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("resolv.conf"), "nameserver " + DESK_ADDRESS + "\n");
        Files.writeString(folder.resolve("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files dns\n");
        requireNamespaces();
        Host desk = create(DESK);
        desk.run(
                "ip link add switch address 02:00:00:00:00:01 up type bridge; ip address add $1/24 dev switch",
                DESK_ADDRESS);
        gateway = desk.start(Gateway.class, DESK_ADDRESS, folder.toString());
    }

    private void requireNamespaces() throws IOException {
        Needs.root("create network namespaces");
        List.of("unshare", "nsenter").forEach(program -> Needs.program(program, "apt-get install util-linux"));
        List.of("ip", "ss").forEach(program -> Needs.program(program, "apt-get install iproute2"));
        Needs.program("nft", "apt-get install nftables");
        try (Host probe = new Host("probe")) {
            Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost " + probe.run("uname -n") + "\n");
            probe.run(PREPARE_HOST + "ip link add type bridge; ip link add type veth", folder);
        } catch (IllegalStateException refused) {
            Needs.that(false, "this system denies network namespaces or nftables: " + refused.getMessage());
        }
    }

    private Host create(String name) {
        Host host = new Host(name);
        hosts.put(name, host);
        host.run(PREPARE_HOST, folder);
        return host;
    }

    static String dnsName(String host) {
        return host + ".hosts.test";
    }

    /** Adds a host with an address and a DNS record. */
    Host add(String name) {
        Host host = create(name);
        host(DESK).run("ip link add to-$1 up master switch type veth peer name eth0 netns $2", name, host.pid());
        assignAddress(name);
        return host;
    }

    Host host(String name) {
        return Objects.requireNonNull(hosts.get(name), name);
    }

    String address(String host) {
        return Objects.requireNonNull(addresses.get(host), host);
    }

    /** Returns a port on this JVM's loopback that leads to a port of a host. */
    int forwardTo(String host, int target) throws IOException {
        tellGateway("forward " + host + " " + target);
        int port = Ports.free();
        relays.add(SocketRelay.start(Ports.loopback(port), () -> Gateway.socket(folder, host, target)));
        return port;
    }

    /** Gives a host another address, also in DNS. Its old address answers nothing. */
    void changeAddress(String host) {
        String old = address(host);
        assignAddress(host);
        host(DESK).run("ss --kill -tn dst $1", old);
    }

    private void assignAddress(String host) {
        lastAddress++;
        addresses.put(host, SUBNET + lastAddress);
        host(host).run("ip address flush dev eth0; ip address add $1/24 dev eth0; ip link set eth0 up", address(host));
        tellGateway("record " + host + " " + address(host));
    }

    void dns(NameServer.State state) {
        tellGateway("dns " + state);
    }

    /** Whether the resolver of a host finds the host's own name within a second. */
    boolean resolvesAt(String host) {
        return host(host)
                .run("RES_OPTIONS='timeout:1 attempts:1' getent ahostsv4 $1 || true", dnsName(host))
                .contains(address(host));
    }

    private void tellGateway(String command) {
        commands++;
        gateway.say(command);
        gateway.awaitLine(Pattern.compile("^done " + commands + "$"), Eventually.PATIENCE);
    }

    /**
     * Drops the packets from one host to another that match an nftables expression. An empty expression matches all
     * packets.
     */
    void drop(String from, String to, String match) {
        host(to).run("nft \"$1\"", "add rule ip faults input ip saddr " + address(from) + " " + match + " drop");
    }

    /** Disconnects a host without a last packet. For all other hosts, that is a loss of power. */
    void unplug(String host) {
        host(DESK).run("ip link set to-$1 down", host);
    }

    void dropBothWays(String one, String other, String match) {
        drop(one, other, match);
        drop(other, one, match);
    }

    /** Makes a host's firewall answer as if nothing listened on a port. */
    void reject(String host, int port) {
        host(host).run("nft \"$1\"", "add rule ip faults input tcp dport " + port + " reject with tcp reset");
    }

    /** Makes a host refuse connections from all hosts that are added after this call. */
    void refuseLaterHosts(String host) {
        host(host)
                .run("nft \"$1\"", "add rule ip faults input iif eth0 ip saddr > " + SUBNET + lastAddress + " reject");
    }

    /** Resets all connections to HTTP and Raft ports, except those that the control host {@link #DESK} has opened. */
    void resetConnections() {
        String ended = addresses.keySet().stream()
                .map(name -> host(name).run("ss --kill -Htn \"( dport = :$1 or dport = :$2 )\"", HTTP_PORT, RAFT_PORT))
                .collect(Collectors.joining());
        Needs.that(ended.contains(SUBNET), "ss --kill needs a kernel with CONFIG_INET_DIAG_DESTROY");
    }

    /** Repairs DNS and all links. */
    void heal() {
        dns(NameServer.State.ANSWERS);
        hosts.values().forEach(host -> host.run("nft flush chain ip faults input"));
    }

    @Override
    public void close() {
        gateway.close();
        hosts.values().forEach(Host::close);
        relays.forEach(SocketRelay::close);
    }
}
