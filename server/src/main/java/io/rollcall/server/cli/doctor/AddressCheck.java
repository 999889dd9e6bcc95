package io.rollcall.server.cli.doctor;

import io.rollcall.raft.model.Member;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.PeerSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Finds addresses that belong to another key of the configuration. Does no look-up. */
record AddressCheck(Config config) implements Check {
    /** Distance of the Raft port from that of HTTP, as {@code rollcall init} chooses it. */
    private static final int TO_RAFT = 1_000;

    @Override
    public List<Finding> run() {
        List<Finding> found = new ArrayList<>();
        findNodesAmongEurekaServers(found);
        findRaftPorts(found);
        findPlainUrls(found);
        return found.isEmpty() ? List.of(Finding.ok("Each address suits its setting.")) : found;
    }

    private void findNodesAmongEurekaServers(List<Finding> found) {
        List<NamedHost> nodes = named(config.get(Keys.PEERS));
        List<PeerSource> servers = config.get(Keys.EUREKA_PEERS);
        List<PeerSource> wrong = servers.stream()
                .filter(server -> NamedHost.of(server).filter(nodes::contains).isPresent())
                .toList();
        if (!wrong.isEmpty()) {
            found.add(Finding.problem(
                    "eureka-peers names nodes that peers names too: " + entries(wrong) + ". It is for Eureka servers.",
                    new ConfigLine(config)
                            .with(
                                    Keys.EUREKA_PEERS,
                                    entries(servers.stream()
                                            .filter(server -> !wrong.contains(server))
                                            .toList()))));
        }
    }

    private static List<NamedHost> named(List<PeerSource> sources) {
        return sources.stream().map(NamedHost::of).flatMap(Optional::stream).toList();
    }

    /** Returns the entries as they are written, with {@code ***} in place of credentials. */
    static String entries(List<PeerSource> sources) {
        return sources.stream()
                .map(source -> source instanceof PeerSource.Fixed fixed
                                && fixed.address().userInfo().isPresent()
                        ? source.entry().replaceFirst("//", "//***@")
                        : source.entry())
                .collect(Collectors.joining(","));
    }

    /** One port cannot serve both protocols, so one of the two keys has the port of the other. */
    private void findRaftPorts(List<Finding> found) {
        int port = config.get(Keys.PORT);
        List<NamedHost> nodes = named(config.get(Keys.PEERS));
        for (Member member : config.get(Keys.RAFT_MEMBERS)) {
            boolean isSelf = member.id().equals(config.get(Keys.NAME));
            boolean isNode = nodes.contains(new NamedHost(member.host(), member.port()));
            if (member.port() == port && (isSelf || isNode)) {
                found.add(Finding.problem(
                        "raft.members gives " + member.id() + " the port " + port
                                + ", on which nodes serve HTTP. Raft needs a port of its own.",
                        new ConfigLine(config)
                                .withRaftPorts(each -> each.port() == port ? port + TO_RAFT : each.port())));
                return;
            }
            if (isNode) {
                found.add(Finding.problem(
                        "peers names " + member.address() + ", which is the Raft port of " + member.id() + ".",
                        withPeers(entry -> entry.replaceFirst(":" + member.port() + "$", ":" + port))));
                return;
            }
        }
    }

    private String withPeers(UnaryOperator<String> change) {
        return new ConfigLine(config)
                .with(
                        Keys.PEERS,
                        config.get(Keys.PEERS).stream()
                                .map(PeerSource::entry)
                                .map(change)
                                .collect(Collectors.joining(",")));
    }

    /** All nodes usually have the same list, in which other nodes would call this one without TLS. */
    private void findPlainUrls(List<Finding> found) {
        boolean refusesPlain = config.needsTls();
        List<PeerSource> plain = config.get(Keys.PEERS).stream()
                .filter(source -> source.entry().startsWith("http://"))
                .toList();
        if (refusesPlain && !plain.isEmpty()) {
            found.add(Finding.problem(
                    "peers calls nodes with http, and a node that has tls.key-file serves https only: " + entries(plain)
                            + ".",
                    withPeers(entry -> entry.replaceFirst("^http:", "https:"))));
        }
    }
}
