package io.rollcall.server.process;

import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestIdentity;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The addresses of the Raft members of a cluster. */
public final class RaftMembers {
    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private final Optional<ProxyNetwork> links;

    /** Creates members that reach each other directly. */
    public RaftMembers() {
        links = Optional.empty();
        ClusterNetwork.NODES.forEach(this::move);
    }

    /** Creates members whose links a test can break, while those for ephemeral instances stay. */
    public RaftMembers(ProxyNetwork links) {
        this.links = Optional.of(links);
        ClusterNetwork.NODES.forEach(name -> ports.put(name, links.port(name)));
    }

    /** Gives a member an unused address, and adds the member if it is new. */
    public void move(String name) {
        ports.put(name, Ports.free());
    }

    /** Gives each member the address of another one. */
    public void swap() {
        List<String> names = List.copyOf(ports.keySet());
        List<Integer> before = List.copyOf(ports.values());
        for (int i = 0; i < names.size(); i++) {
            ports.put(names.get(i), before.get((i + 1) % names.size()));
        }
    }

    void remove(String name) {
        ports.remove(name);
    }

    /** Returns the notation of a member in commands. */
    public String member(String name) {
        return name + "@127.0.0.1:" + ports.get(name);
    }

    /** Returns the settings with which a member uses an identity, and trusts the certificates of a file. */
    public static String[] tls(TestIdentity identity, Path trusted) {
        return new String[] {
            "raft.tls-key-file=" + identity.key(),
            "raft.tls-certificates-file=" + identity.certificate(),
            "raft.tls-trusted-file=" + trusted
        };
    }

    /** Returns the setting that lists all members for one of them. */
    public String setting(String of) {
        return ports.keySet().stream()
                .map(name -> links.isEmpty() || name.equals(of)
                        ? member(name)
                        : name + "@127.0.0.1:" + links.get().link(of, name).port())
                .collect(Collectors.joining(",", "raft.members=", ""));
    }
}
