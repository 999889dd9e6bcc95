package io.rollcall.server.cli.doctor;

import io.rollcall.raft.model.Member;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.Dns;
import io.rollcall.server.platform.discovery.PeerSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/** Looks up the host names in the configuration. */
record NameCheck(Config config, Dns dns) implements Check {
    @Override
    public List<Finding> run() {
        List<Finding> found = new ArrayList<>();
        NamedHost bind = new NamedHost(config.get(Keys.BIND), config.get(Keys.PORT));
        if (bind.isName() && isLoopback(addresses(bind, Keys.BIND, found))) {
            found.add(Finding.problem(
                    "bind: " + bind.host() + " is a loopback address here, so only this machine reaches the node.",
                    new ConfigLine(config).with(Keys.BIND, "0.0.0.0")));
        }
        for (Key<List<PeerSource>> key : List.of(Keys.PEERS, Keys.EUREKA_PEERS)) {
            for (PeerSource source : config.get(key)) {
                NamedHost.of(source)
                        .filter(NamedHost::isName)
                        .ifPresent(host -> checkPeer(key, source, host, addresses(host, key, found), found));
            }
        }
        for (Member member : config.get(Keys.RAFT_MEMBERS)) {
            NamedHost host = new NamedHost(member.host(), member.port());
            if (host.isName()) {
                checkMember(member, addresses(host, Keys.RAFT_MEMBERS, found), found);
            }
        }
        return found.isEmpty() ? List.of(Finding.ok("The host names in the configuration are known.")) : found;
    }

    private List<String> addresses(NamedHost named, Key<?> key, List<Finding> found) {
        try {
            return dns.addresses(named.host());
        } catch (IOException unknown) {
            found.add(Finding.problem(
                    key.name() + " names the host " + named.host() + ", of which this machine finds no address.",
                    "ADDRESS " + named.host() + "   (file /etc/hosts, or a record at your name server)"));
            return List.of();
        }
    }

    private void checkPeer(
            Key<List<PeerSource>> key, PeerSource source, NamedHost host, List<String> addresses, List<Finding> found) {
        if (!config.isLoopback() && isLoopback(addresses) && host.port() != config.get(Keys.PORT)) {
            found.add(loopback(key, host.host(), addresses));
        }
        long ofOneKind = Math.max(
                addresses.stream().filter(address -> address.contains(":")).count(),
                addresses.stream().filter(address -> !address.contains(":")).count());
        if (ofOneKind > 1 && !(source instanceof PeerSource.Name)) {
            String each = "dns:" + host.host() + ":" + host.port();
            found.add(Finding.problem(
                    key.name() + ": " + host.host() + " has " + ofOneKind + " addresses, and " + source.entry()
                            + " is one peer. With dns: each address is a peer.",
                    new ConfigLine(config)
                            .with(key, AddressCheck.entries(config.get(key)).replace(source.entry(), each))));
        }
    }

    /** A member listens on the address of its own name, and others connect to it. */
    private void checkMember(Member member, List<String> addresses, List<Finding> found) {
        if (!isLoopback(addresses) || config.isLoopback()) {
            return;
        }
        if (!member.id().equals(config.get(Keys.NAME))) {
            found.add(loopback(Keys.RAFT_MEMBERS, member.host(), addresses));
        } else if (config.get(Keys.RAFT_BIND).isEmpty()) {
            found.add(Finding.problem(
                    "raft.members: this member would listen on " + addresses.get(0) + ", the address of "
                            + member.host() + " here, and no other member reaches it there.",
                    new ConfigLine(config).with(Keys.RAFT_BIND, "0.0.0.0")));
        }
    }

    private static Finding loopback(Key<?> key, String host, List<String> addresses) {
        return Finding.problem(
                key.name() + " names " + host + ", which leads to this machine itself (" + addresses.get(0) + ").",
                "ADDRESS " + host + "   (file /etc/hosts, in place of " + addresses.get(0) + ")");
    }

    private static boolean isLoopback(List<String> addresses) {
        try {
            return !addresses.isEmpty()
                    && InetAddress.getByName(addresses.get(0)).isLoopbackAddress();
        } catch (UnknownHostException noAddress) {
            return false;
        }
    }
}
