package io.rollcall.server.protocol.dns;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.network.Networks;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** DNS for proxies and programs without a registry client. It has no login, so its settings limit who may ask what. */
public record DnsFeature() implements Feature {

    private static final String ALL_NAMESPACES = "*";

    public static final Key<Optional<Integer>> PORT = Key.optionalPort(
                    "dns.port",
                    "Turns DNS on at this UDP and TCP port. 0 picks a free port. See docs/dns-and-catalog.md.")
            .shared(Key::presence);

    public static final Key<String> BIND = Key.text(
            "dns.bind",
            "127.0.0.1",
            "an address of this machine, or 0.0.0.0 for all",
            "Address on which DNS listens, regardless of `bind`. Beyond loopback, the node needs `dns.allow`.",
            text -> !text.isBlank());

    static final Key<Networks> ALLOW = Key.parts(
                    "dns.allow",
                    "loopback",
                    Networks.FORMS,
                    "The networks whose clients may query DNS. DNS has no authentication.",
                    Key.Kind.COMMAS,
                    Networks::parse)
            .shared();

    private static final Key<Set<String>> NAMESPACES = Key.parts(
                    "dns.namespaces",
                    "",
                    "names of namespaces separated by commas, or * for all",
                    "The namespaces that DNS shows. By default DNS shows all, or only `public` on a node with `access.file`.",
                    Key.Kind.COMMAS,
                    DnsFeature::namespaces)
            .shared();

    public static final Key<String> DOMAIN = new Key<>(
                    "dns.domain",
                    "rollcall",
                    "a domain name of at most 100 characters",
                    "The domain of all names that DNS serves.",
                    DnsFeature::domain,
                    Key.Kind.TEXT)
            .shared();

    static final Key<Duration> TTL = Key.duration(
                    "dns.ttl", "1s", "0s", "1h", "How long resolvers may cache a response, in whole seconds.")
            .shared();

    static final Key<Boolean> RESOLVE_HOSTS = Key.flag(
                    "dns.resolve-hosts",
                    true,
                    "Whether the node resolves the host name of an instance without an IP address. If not, DNS returns a CNAME.")
            .shared();

    static final Key<Integer> CONNECTIONS = Key.number(
            "dns.connections",
            1_000,
            1,
            100_000,
            "Maximum number of TCP connections from DNS clients. A further connection replaces the longest idle connection.");

    private static Set<String> namespaces(String text) {
        return text.isBlank()
                ? Set.of()
                : Stream.of(text.split(",", -1))
                        .map(String::strip)
                        .map(name -> name.equals(ALL_NAMESPACES) ? name : new Namespace(name).name())
                        .collect(Collectors.toUnmodifiableSet());
    }

    private static String domain(String text) {
        String domain = text.strip().toLowerCase(Locale.ROOT).replaceAll("^\\.|\\.$", "");
        if (domain.length() > 100 || !domain.matches("[a-z0-9_-]{1,63}(\\.[a-z0-9_-]{1,63})*")) {
            throw new IllegalArgumentException("not a domain");
        }
        return domain;
    }

    /** An access file keeps teams apart, and DNS must not undo that unless the operator says so. */
    static Predicate<Namespace> shownNamespaces(Config config) {
        Set<Namespace> only = Set.copyOf(onlyNamespaces(config));
        return only.isEmpty() ? namespace -> true : only::contains;
    }

    /** The namespaces that DNS shows, sorted; empty if it shows all. */
    static List<Namespace> onlyNamespaces(Config config) {
        Set<String> named = config.get(NAMESPACES);
        if (named.isEmpty() && config.get(Keys.ACCESS_FILE).isPresent()) {
            return List.of(Namespace.PUBLIC);
        }
        return named.contains(ALL_NAMESPACES)
                ? List.of()
                : named.stream().sorted().map(Namespace::new).toList();
    }

    static InetAddress address(Config config) {
        try {
            return InetAddress.getByName(config.get(BIND).strip());
        } catch (UnknownHostException unknown) {
            throw new InvalidConfigException(
                    given(config, BIND) + " is not known as an address; use " + BIND.allowed());
        }
    }

    private static String given(Config config, Key<?> key) {
        return key.name() + ": '" + config.shown(key) + "' (from "
                + config.setting(key).source() + ")";
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(PORT, BIND, ALLOW, NAMESPACES, DOMAIN, TTL, RESOLVE_HOSTS, CONNECTIONS);
    }

    @Override
    public boolean isOn(Config config) {
        return config.get(PORT).isPresent();
    }

    @Override
    public void validate(Config config) {

        if (!address(config).isLoopbackAddress()
                && config.setting(ALLOW).source().equals("default")) {
            throw new InvalidConfigException(
                    given(config, BIND) + " can be reached by others, and DNS has no authentication;"
                            + " name the networks that may ask, such as --dns.allow loopback,10.0.0.0/8");
        }
        if (config.get(TTL).toMillisPart() != 0) {
            throw new InvalidConfigException(
                    given(config, TTL) + " is not allowed; use whole seconds, such as 0s or 1s");
        }
    }

    @Override
    public List<OwnPort> ports(Config config) {
        return List.of(new OwnPort(
                config.get(BIND).strip(), PORT, config.get(PORT).orElseThrow(), OwnPort.Transport.TCP_AND_UDP));
    }

    @Override
    public List<Finding> examine(Config config) {
        return new DnsCheck(config).run();
    }

    @Override
    public Part open(NodeContext node) {
        return DnsServer.of(node);
    }
}
