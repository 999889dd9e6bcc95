package io.rollcall.server.platform.config;

import io.rollcall.client.settings.ApplicationPattern;
import io.rollcall.client.settings.Setting;
import io.rollcall.raft.model.Member;
import io.rollcall.replication.ReplicatorSettings;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.server.platform.config.checks.CheckRules;
import io.rollcall.server.platform.config.rules.AddressRules;
import io.rollcall.server.platform.discovery.AddressForm;
import io.rollcall.server.platform.discovery.PeerSource;
import io.rollcall.server.platform.network.AllowList;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The configuration keys of every node; a feature declares its own. Settings of the
 * replication are declared in {@link ReplicatorSettings} and {@link ReplicaSettings}.
 */
public final class Keys {
    private static final List<Key<?>> ALL = new ArrayList<>();

    /** An IPv6 address may stand in brackets. */
    private static final Pattern MEMBER = Pattern.compile("([^@]+)@\\[?([^\\[\\]]+)\\]?:([0-9]{1,5})");

    /** RFC 6454, section 6.2: scheme, host and, unless it is the scheme's default, port. */
    private static final Pattern ORIGIN = Pattern.compile("https?://[^/?#@\\s]+");

    public static final Key<String> BIND = add(Key.text(
            "bind",
            "127.0.0.1",
            "an address of this machine, or 0.0.0.0 for all",
            "Address to listen on. Any other than a loopback address needs `access.file` and `tls.*`, or `insecure`.",
            text -> !text.isBlank()));
    public static final Key<Integer> PORT =
            add(Key.number("port", 8761, 0, 65_535, "Port to listen on; 0 picks a free one and prints it."));
    public static final Key<String> CONTEXT_PATH = add(new Key<>(
            "http.context-path",
            "",
            "a path such as /registry, of letters, digits, dots, dashes, underscores and tildes",
            "Path prefix below which the node serves all routes, as with `server.servlet.context-path`. They also stay at the root. See docs/proxy.md.",
            Keys::contextPath));
    public static final Key<Boolean> INSECURE = add(
            Key.flag(
                    "insecure",
                    false,
                    "Permits an address that others can reach without `access.file` or `tls.*`. Configured protection still applies."));
    public static final Key<Optional<Path>> ACCESS_FILE = file(
            "access.file",
            "File that lists who may do what, one `NAME ROLE SECRET` a line. With it, every request except `/health` needs credentials. Read again every second.");
    public static final Key<String> ACCESS_ANONYMOUS = add(Key.word(
            "access.anonymous",
            "none",
            "none or all",
            "`all`: callers without known credentials may do everything, as without `access.file`. For the time in which clients get their credentials.",
            "none",
            "all"));
    public static final Key<Boolean> ACCESS_STRICT_VIPS = add(
            Key.flag(
                    "access.strict-vips",
                    false,
                    "Each virtual address (`vipAddress`, `secureVipAddress`) must fit the patterns of its caller's role `register`. Otherwise only names that belong to others are refused. `init` turns it on."));
    public static final Key<Optional<Path>> TLS_KEY_FILE = file(
            "tls.key-file",
            "This node's private key (PEM, without a password). With it and its certificate, `port` speaks TLS 1.2 and 1.3. The files of `tls.*` are read again when they change.");
    public static final Key<Optional<Path>> TLS_CERTIFICATES_FILE = file(
            "tls.certificates-file",
            "Its certificate (PEM), followed by those that lead up to the CA. It must contain every name and address by which others call this node.");
    public static final Key<Boolean> TLS_REQUIRED = add(
            Key.flag(
                    "tls.required",
                    true,
                    "Whether a port that speaks TLS answers plain HTTP with 403, except for `/health`. `false` is for the time in which clients move to https."));
    public static final Key<Optional<Path>> TLS_TRUSTED_FILE = file(
            "tls.trusted-file",
            "Certificate (PEM) of the CA that signs the certificates of the other nodes, in place of those of Java. With it, peers found by `dns:` and `srv:` are called with https.");
    public static final Key<List<String>> BROWSER_ORIGINS = add(Key.parts(
            "browser.origins",
            "",
            "http://host, https://host or either with a port, separated by commas",
            "Origins, beside the node's own, whose pages may change the registry: the address that browsers use when a proxy or a host name stands in front of the node.",
            Key.Kind.COMMAS,
            Keys::origins));
    public static final Key<String> NAME = add(Key.text(
            "name",
            "rollcall",
            "1 to 64 letters, digits, dots, dashes and underscores",
            "Name of this node, the same at each start.",
            text -> text.matches("[A-Za-z0-9._-]{1,64}")));
    public static final Key<List<PeerSource>> PEERS = peers(
            "peers",
            AddressForm.NODE,
            "The nodes of the cluster; this one may be among them. Needs `cluster-secret-file`. Names and files are read again regularly.");
    public static final Key<Optional<Path>> CLUSTER_SECRET_FILE = file(
            "cluster-secret-file",
            "File with the secret that all nodes of the cluster share, 32 characters or more; further lines are secrets that are accepted as well.");
    public static final Key<List<PeerSource>> EUREKA_PEERS = peers(
            "eureka-peers",
            AddressForm.EUREKA,
            "Eureka servers to replicate with, in both directions. `http://user:password@host...` if they ask for credentials.");
    public static final Key<Optional<Path>> EUREKA_PEERS_CREDENTIALS = file(
            "eureka-peers-credentials-file",
            "File with one line `user:password`: sent to Eureka servers whose address has none, and accepted from them.");
    public static final Key<Optional<Path>> EUREKA_PEERS_CERTIFICATES = file(
            "eureka-peers-certificates-file",
            "File with certificates (PEM) to trust for Eureka servers at https addresses, in place of those of Java.");
    public static final Key<Duration> EUREKA_PEERS_DELAY = add(Key.duration(
            "eureka-peers-delay",
            "500ms",
            "10ms",
            "5s",
            "How long a change waits for others, to share a batch to a Eureka server with them."));
    public static final Key<Path> DATA_DIR = add(new Key<>(
            "data-dir",
            "rollcall-data",
            "the path of a directory",
            "Directory for persistent entries and the last list. The first entry creates a directory with the node's name in it.",
            text -> {
                if (text.isBlank()) {
                    throw new IllegalArgumentException("blank");
                }
                return Path.of(text);
            },
            Key.Kind.DIRECTORY));
    public static final Key<List<String>> PERSISTENT_APPLICATIONS = add(new Key<>(
            "persistent.applications",
            "",
            "names of applications, `*` for any part of one, separated by commas",
            "Applications whose instances are persistent unless the registration says otherwise.",
            ApplicationPattern::list,
            Key.Kind.COMMAS));
    public static final Key<Fallbacks> FALLBACK = add(Key.parts(
            "fallback",
            "",
            "rules such as `public=west north` or `dev-*=dev`, separated by semicolons",
            "Where a namespace borrows each application that has no own instance that is UP and not held.",
            Key.Kind.ENTRIES,
            Fallbacks::parse));
    public static final Key<List<String>> FALLBACK_EXCEPT = add(new Key<>(
            "fallback-except",
            "",
            PERSISTENT_APPLICATIONS.allowed(),
            "Applications that are never borrowed from a fallback, such as databases.",
            Fallbacks::patterns,
            Key.Kind.COMMAS));
    public static final Key<AddressRules> ADDRESSES_ALLOW = add(Key.parts(
            "addresses.allow",
            "",
            "rules such as `prod=10.0.0.0/16` or `test-*=10.8.0.0/16, loopback`, separated by semicolons",
            "The networks in which the ephemeral instances of a namespace must be; others are answered 403. See docs/addresses.md.",
            Key.Kind.ENTRIES,
            AddressRules::parse));

    public static final Key<List<Member>> RAFT_MEMBERS = add(Key.parts(
            "raft.members",
            "",
            "name@host:port for each, separated by commas",
            "The nodes that hold the persistent entries, this one among them: the permanent name of each, and the address of its Raft port. If there are none, a node without `peers` holds them alone.",
            Key.Kind.COMMAS,
            Keys::members));
    public static final Key<String> RAFT_CLUSTER = add(Key.text(
            "raft.cluster",
            "rollcall",
            "1 to 255 characters",
            "Name of the Raft group, the same at all of `raft.members`; members that use another name are refused.",
            text -> !text.isBlank() && text.length() <= 255));
    public static final Key<Optional<String>> RAFT_BIND = add(new Key<>(
            "raft.bind",
            "",
            "an address of this machine, or 0.0.0.0 for all",
            "Address on which this member's Raft port listens, where its address in `raft.members` belongs to another machine, such as a container's host.",
            text -> text.isBlank() ? Optional.empty() : Optional.of(text.strip())));
    public static final Key<Optional<Path>> RAFT_KEY_FILE =
            file("raft.tls-key-file", "This member's private key (PKCS#8, PEM), for TLS between members.");
    public static final Key<Optional<Path>> RAFT_CERTIFICATES_FILE = file(
            "raft.tls-certificates-file", "Its certificate (PEM), followed by those that lead up to the trusted one.");
    public static final Key<Optional<Path>> RAFT_TRUSTED_FILE =
            file("raft.tls-trusted-file", "Certificate (PEM) of the CA that signs only the members' certificates.");
    public static final Key<Duration> RAFT_ELECTION = add(
            Key.duration(
                    "raft.election-timeout",
                    "300ms",
                    "50ms",
                    "30s",
                    "A member that hears of no leader for this time, up to twice as long, starts an election. Use more between distant sites."));
    public static final Key<Integer> RAFT_LEAST_DISK = add(Key.number(
            "raft.least-disk-mib",
            256,
            0,
            1_048_576,
            "With less free space than this on the disk of `data-dir`, persistent writes are answered 507."));
    public static final Key<Integer> RAFT_SNAPSHOT_ENTRIES = add(
            Key.number(
                    "raft.snapshot-entries",
                    20_000,
                    100,
                    10_000_000,
                    "A snapshot is taken after this many entries of the log, after 16 MiB of them or half the size of the last snapshot if that is more, and every hour."));
    public static final Key<Duration> WARM_UP = add(
            Key.duration(
                    "start.warm-up",
                    "2s",
                    "0s",
                    "30s",
                    "The longest time for which a starting node exercises its code, at a temporary second node in the same process, before it reports ready; 0s turns it off. Up to the default, the node is ready as soon as that code is loaded. With a longer time, it waits for the whole warm-up."));

    public static final Key<Duration> RESTART_GRACE = add(
            Key.duration(
                    "proxies.restart-grace",
                    "90s",
                    "0s",
                    "1h",
                    "The least time for which a restarted node serves the instances of its last list. Without that list and without a peer that has the registry, DNS, the Consul catalog and Nacos answer with an error in place of an empty list for this long."));

    public static final Key<Optional<Boolean>> REMEMBER = add(
            Key.autoFlag(
                    "remember",
                    "Whether the node keeps its last list in `data-dir`, and serves it after a restart if no peer has the registry. `auto` is true with peers, with a `bind` beyond loopback, and with DNS, the Consul catalog or Nacos."));

    static {
        addAll(ReplicatorSettings.class);
        addAll(ReplicaSettings.class);
    }

    public static final Key<Boolean> DELTA_ENABLED =
            add(Key.flag("delta.enabled", true, "Whether `apps/delta` is answered; otherwise it gets 403."));
    public static final Key<Duration> DELTA_RETENTION = add(Key.duration(
            "delta.retention", "3m", "1s", "1h", "How long a change stays in the deltas. Clients poll every 30 s."));
    public static final Key<Integer> LIMIT_INSTANCES = add(
            Key.number(
                    "limits.instances",
                    1_000_000,
                    1,
                    10_000_000,
                    "Instances and persistent entries beyond which new ones are answered 503. The heap budget (docs/production.md) may allow fewer."));
    public static final Key<Integer> LIMIT_NAMESPACE_INSTANCES = add(
            Key.number(
                    "limits.instances-per-namespace",
                    0,
                    0,
                    10_000_000,
                    "Instances and persistent entries in each namespace except public, beyond which new ones are answered 503; 0 for no limit. With a limit, no namespace takes the last tenth of the registry's heap."));
    public static final Key<Integer> LIMIT_DOCUMENT = add(
            Key.number(
                    "limits.document-kib",
                    1_024,
                    1,
                    65_536,
                    "Largest body of a request, uncompressed, in KiB; larger ones are answered 413. Added metadata cannot grow an instance beyond it."));
    public static final Key<Integer> LIMIT_BATCH = add(
            Key.number(
                    "limits.batch-kib",
                    8_192,
                    1,
                    65_536,
                    "The same for a batch of a Eureka server, of `/api/v1/renewals` and of a restore. Other nodes may always send 8 MiB."));
    public static final Key<Duration> LIMIT_BODY_TIME = add(
            Key.duration(
                    "limits.body-time",
                    "10s",
                    "100ms",
                    "5m",
                    "How long the head of a request, and then its body, may take to arrive; slower ones are cut off, a body with 408."));
    public static final Key<Integer> LIMIT_CONNECTIONS = add(
            Key.number(
                    "limits.connections",
                    100_000,
                    10,
                    10_000_000,
                    "Open connections beyond which new ones are closed at once. One that sends nothing for 10 s is closed too, and one that has sent a request after 75 s."));
    public static final Key<Integer> LIMIT_CONNECTIONS_PER_ADDRESS = add(Key.number(
            "limits.connections-per-address",
            50_000,
            1,
            10_000_000,
            "The same for the connections from one address, which may be a proxy of many clients."));
    public static final Key<Integer> LIMIT_QUEUE = add(Key.number(
            "limits.queue",
            1_000,
            1,
            100_000,
            "Requests of one kind that may wait for a worker; further ones are answered 503."));
    public static final Key<Integer> LIMIT_WATCHERS = add(Key.number(
            "limits.watchers", 20_000, 0, 1_000_000, "Watchers of this node beyond which new ones are answered 503."));
    public static final Key<Integer> LIMIT_WATCHERS_PER_ADDRESS = add(Key.number(
            "limits.watchers-per-address", 10_000, 1, 1_000_000, "The same for the watchers from one address."));
    public static final Key<Duration> LIMIT_WATCHER_LAG = add(Key.duration(
            "limits.watcher-lag",
            "30s",
            "1s",
            "5m",
            "A watcher that does not accept the data waiting for it for this long is disconnected."));
    public static final Key<Integer> WORKERS = add(Key.number(
            "workers",
            0,
            0,
            1_000,
            "Threads that render reads, and as many for registrations; 0 is twice the CPUs, at least 4."));
    public static final Key<Integer> CACHE = add(
            Key.number(
                    "cache-mib",
                    0,
                    0,
                    1_048_576,
                    "Most memory for rendered answers in MiB, as far as the heap budget has room; 0 is a quarter of the heap."));
    public static final Key<Boolean> HEALTH_ENABLED =
            add(Key.flag("health.enabled", true, "Whether the nodes check persistent entries over the network."));
    public static final Key<CheckRules> HEALTH_CHECKS = add(Key.parts(
            "health.checks",
            "",
            CheckRules.FORM,
            "Which persistent entries are checked, and how, by application; an entry's metadata overrides it. See docs/persistent-entries.md#health-checks.",
            Key.Kind.SEMICOLONS,
            CheckRules::parse));
    public static final Key<AllowList> HEALTH_ALLOW = add(Key.parts(
            "health.allow",
            "loopback, registrar",
            AllowList.FORMS,
            "What checks may connect to: `loopback` only for entries registered from loopback, `registrar` is the address that registered the entry.",
            Key.Kind.COMMAS,
            AllowList::parse));
    public static final Key<Integer> HEALTH_PARALLEL = add(
            Key.number("health.parallel", 64, 1, 1_000, "Persistent entries that are checked at once; others wait."));
    public static final Key<Duration> SHUTDOWN_GRACE = add(Key.duration(
            "shutdown.grace",
            "10s",
            "0s",
            "5m",
            "How long requests in flight may take to finish when the node stops."));
    public static final Key<String> LOG_LEVEL = add(Key.word(
            "log.level",
            "info",
            "one of error, warn, info, debug, trace",
            "How much is logged.",
            "error",
            "warn",
            "info",
            "debug",
            "trace"));
    public static final Key<String> LOG_FORMAT = add(Key.word(
            "log.format",
            "text",
            "text or json",
            "How each line of the log is written; `json` is one JSON object a line.",
            "text",
            "json"));
    public static final Key<Boolean> LOG_REQUESTS =
            add(Key.flag("log.requests", false, "Whether each request is logged, see docs/monitoring.md#requests."));

    private Keys() {}

    /** Returns the path with a slash at its start and none at its end; empty for the root. */
    private static String contextPath(String text) {
        String path = ("/" + text.strip()).replaceAll("/+", "/").replaceFirst("/$", "");
        if (!path.matches("[A-Za-z0-9._~/-]*") || path.matches(".*/\\.\\.?(/.*)?")) {
            throw new IllegalArgumentException("not a plain path");
        }
        return path;
    }

    private static List<String> origins(String text) {
        List<String> origins = new ArrayList<>();
        for (String each : text.isBlank() ? new String[0] : text.split(",", -1)) {
            String origin = each.strip().toLowerCase(Locale.ROOT).replaceFirst("/$", "");
            if (!ORIGIN.matcher(origin).matches()) {
                throw new IllegalArgumentException("'" + each.strip() + "' is not an origin");
            }
            origins.add(origin);
        }
        return List.copyOf(origins);
    }

    private static List<Member> members(String text) {
        List<Member> members = new ArrayList<>();
        for (String each : text.isBlank() ? new String[0] : text.split(",", -1)) {
            Matcher member = MEMBER.matcher(each.trim());
            if (!member.matches()) {
                throw new IllegalArgumentException("'" + each.trim() + "' is no member");
            }
            members.add(new Member(member.group(1), member.group(2), Integer.parseInt(member.group(3))));
        }
        return List.copyOf(members);
    }

    private static Key<Optional<Path>> file(String name, String meaning) {
        return add(new Key<>(
                name,
                "",
                "the path of a file",
                meaning,
                text -> text.isBlank() ? Optional.empty() : Optional.of(Path.of(text)),
                Key.Kind.FILE));
    }

    private static Key<List<PeerSource>> peers(String name, AddressForm form, String meaning) {
        return add(Key.parts(name, "", form.forms(), meaning, Key.Kind.PEERS, text -> PeerSource.parse(text, form)));
    }

    private static <T> Key<T> add(Key<T> key) {
        ALL.add(key);
        return key;
    }

    /** Adds the settings that a record of another module declares. */
    private static void addAll(Class<? extends Record> settings) {
        for (RecordComponent component : settings.getRecordComponents()) {
            Setting setting = component.getAnnotation(Setting.class);
            if (!setting.key().isEmpty()) {
                add(Key.of(setting, component.getType()));
            }
        }
    }

    static List<Key<?>> core() {
        return Collections.unmodifiableList(ALL);
    }
}
