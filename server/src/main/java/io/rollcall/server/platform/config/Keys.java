package io.rollcall.server.platform.config;

import io.rollcall.client.settings.ApplicationPattern;
import io.rollcall.client.settings.Setting;
import io.rollcall.raft.model.Member;
import io.rollcall.replication.ReplicatorSettings;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.server.platform.config.checks.CheckRules;
import io.rollcall.server.platform.config.rules.AddressRules;
import io.rollcall.server.platform.config.rules.ApplicationPatterns;
import io.rollcall.server.platform.config.rules.Issuer;
import io.rollcall.server.platform.config.rules.IssuerSyntax;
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
 * replication are declared in {@link ReplicatorSettings} and {@link ReplicaSettings}. Each declaration says whether the key is
 * {@link Key#shared() shared}.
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
            "Address to listen on. Beyond loopback, the node needs `access.file` and `tls.*`, or `insecure`.",
            text -> !text.isBlank()));
    public static final Key<Integer> PORT =
            add(Key.number("port", 8761, 0, 65_535, "Port to listen on; 0 picks a free one and prints it."));
    public static final Key<String> CONTEXT_PATH = add(new Key<>(
                    "http.context-path",
                    "",
                    "a path such as /registry, of letters, digits, dots, dashes, underscores and tildes",
                    "Path prefix of all routes. The routes also stay at the root. See docs/proxy.md.",
                    Keys::contextPath)
            .shared());
    public static final Key<Boolean> INSECURE = add(
            Key.flag(
                    "insecure",
                    false,
                    "Lets the node listen beyond loopback without `access.file` or `tls.*`, and Raft without `raft.tls-*`. Configured protection still applies."));
    public static final Key<Optional<Path>> ACCESS_FILE =
            add(file("access.file", "File with the accounts. Clients then need credentials. See docs/security.md.")
                    .shared(Key::presence));
    public static final Key<String> ACCESS_ANONYMOUS = add(Key.word(
                    "access.anonymous",
                    "none",
                    "none or all",
                    "With `all`, clients without valid credentials may do everything. Use it only while you introduce accounts.",
                    "none",
                    "all")
            .shared());
    public static final Key<Boolean> ACCESS_STRICT_VIPS = add(Key.flag(
                    "access.strict-vips",
                    true,
                    "Whether an account with the role `register` may use only virtual addresses that match its patterns.")
            .shared());
    public static final Key<List<Issuer>> ISSUERS = add(Key.parts(
                    "issuers",
                    "",
                    IssuerSyntax.FORM,
                    "Providers whose tokens the node accepts. See docs/identity.md.",
                    Key.Kind.ENTRIES,
                    IssuerSyntax::parse)
            .shared(Key.eachOf(Issuer::sharedForm)));
    public static final Key<Optional<Path>> TLS_KEY_FILE =
            add(file("tls.key-file", "This node's private key (PEM, unencrypted). Turns TLS on.")
                    .shared(Key::presence));
    public static final Key<Optional<Path>> TLS_CERTIFICATES_FILE = add(
            file(
                    "tls.certificates-file",
                    "This node's certificate chain (PEM). The certificate must name every host at which clients call the node."));
    public static final Key<Boolean> TLS_REQUIRED = add(Key.flag(
                    "tls.required",
                    true,
                    "Whether a node with TLS rejects plain HTTP with 403, except at health endpoints.")
            .shared());
    public static final Key<Optional<Path>> TLS_TRUSTED_FILE = add(
            file(
                    "tls.trusted-file",
                    "CA certificate (PEM) for the peers, in place of Java's trust store. Turns https on for `dns:` and `srv:` peers."));
    public static final Key<Optional<Path>> TLS_CLIENT_TRUSTED_FILE =
            add(file("tls.client-trusted-file", "CA certificates (PEM) for verifying client certificates.")
                    .shared(Key::presence));
    public static final Key<String> TLS_PROVIDER = add(Key.word(
                    "tls.provider",
                    "auto",
                    "auto, native or jdk",
                    "With `jdk`, the node loads no native cryptography. With `native`, it uses native TLS also for client certificates.",
                    "auto",
                    "native",
                    "jdk")
            .defaultIfBlank());
    public static final Key<List<String>> BROWSER_ORIGINS = add(Key.parts(
                    "browser.origins",
                    "",
                    "http://host, https://host or either with a port, separated by commas",
                    "Additional origins whose web pages may use the registry, such as the address of a proxy.",
                    Key.Kind.COMMAS,
                    Keys::origins)
            .shared());
    public static final Key<String> NAME = add(Key.text(
            "name",
            "rollcall",
            "1 to 64 letters, digits, dots, dashes and underscores",
            "Name of this node, which must not change across restarts.",
            text -> text.matches("[A-Za-z0-9._-]{1,64}")));
    public static final Key<List<PeerSource>> PEERS = add(peers(
            "peers",
            AddressForm.NODE,
            "The nodes of the cluster. The list may include this node. Needs `cluster-secret-file`."));
    public static final Key<Optional<Path>> CLUSTER_SECRET_FILE = add(
            file(
                    "cluster-secret-file",
                    "File with the cluster secret, of at least 32 characters. The node also accepts secrets on further lines."));
    public static final Key<List<PeerSource>> EUREKA_PEERS = add(peers(
                    "eureka-peers",
                    AddressForm.EUREKA,
                    "Eureka servers to replicate with, in both directions. A URL may contain `NAME:PASSWORD@`.")
            .shared(Key.eachOf(PeerSource::sharedForm)));
    public static final Key<Optional<Path>> EUREKA_PEERS_CREDENTIALS = add(
            file(
                    "eureka-peers-credentials-file",
                    "File with the line `NAME:PASSWORD`. The node sends these credentials to Eureka servers. Without `access.file`, it also accepts them from those servers."));
    public static final Key<Optional<Path>> EUREKA_PEERS_CERTIFICATES = add(file(
            "eureka-peers-certificates-file",
            "Certificates (PEM) to trust for Eureka servers, in place of Java's trust store."));
    public static final Key<Duration> EUREKA_PEERS_DELAY = add(Key.duration(
            "eureka-peers-delay",
            "500ms",
            "10ms",
            "5s",
            "How long the node collects changes into one batch for a Eureka server."));

    /** A {@code data-dir} beside the configuration file. Release 8 lacks the variable, and takes the working directory. */
    public static final String DATA_DIR_BESIDE_FILE = "${config.dir:.}/rollcall-data";

    public static final Key<Path> DATA_DIR = add(new Key<>(
            "data-dir",
            "rollcall-data",
            "the path of a directory",
            "Directory for persistent entries, the saved registry and the keys of issuers.",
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
                    Key.Kind.COMMAS)
            .shared());
    public static final Key<Fallbacks> FALLBACK = add(Key.parts(
                    "fallback",
                    "",
                    "rules such as `public=west north` or `dev-*=dev`, separated by semicolons",
                    "The sources to which a namespace falls back for applications without a healthy instance. With `+NAME`, it always lists that source's instances beside its own. See docs/regions.md.",
                    Key.Kind.ENTRIES,
                    Fallbacks::parse)
            .shared());
    public static final Key<List<String>> FALLBACK_EXCEPT = add(Key.parts(
                    "fallback-except",
                    "",
                    "APP or NAMESPACE/APP, with `*` for any part of a name, separated by commas",
                    "Applications that never fall back, such as databases. It also applies to Eureka's `regions=`.",
                    Key.Kind.COMMAS,
                    ApplicationPatterns::parseStrictly)
            .shared());
    public static final Key<Boolean> FALLBACK_EXCEPT_PERSISTENT = add(Key.flag(
                    "fallback-except-persistent",
                    true,
                    "Whether persistent entries stay in their own namespace and region. It also applies to Eureka's `regions=`. See docs/regions.md#exceptions.")
            .shared());
    public static final Key<List<String>> OUTAGES_REQUIRED = add(new Key<>(
                    "outages.required",
                    "",
                    PERSISTENT_APPLICATIONS.allowed(),
                    "Applications that must run, so that even a clean stop is an outage. See docs/outages.md.",
                    ApplicationPatterns::parse,
                    Key.Kind.COMMAS)
            .shared());
    public static final Key<List<String>> OUTAGES_OPTIONAL = add(new Key<>(
                    "outages.optional",
                    "",
                    PERSISTENT_APPLICATIONS.allowed(),
                    "Applications that may stop without an alert, such as jobs.",
                    ApplicationPatterns::parse,
                    Key.Kind.COMMAS)
            .shared());
    public static final Key<AddressRules> ADDRESSES_ALLOW = add(Key.parts(
                    "addresses.allow",
                    "",
                    "rules such as `prod=10.0.0.0/16` or `test-*=10.8.0.0/16, loopback`, separated by semicolons",
                    "The networks in which a namespace's ephemeral instances may register. See docs/addresses.md.",
                    Key.Kind.ENTRIES,
                    AddressRules::parse)
            .shared());

    public static final Key<List<Member>> RAFT_MEMBERS = add(Key.parts(
                    "raft.members",
                    "",
                    "name@host:port for each, separated by commas",
                    "The members of the Raft group, including this node, with their Raft ports. A single node needs no list.",
                    Key.Kind.COMMAS,
                    Keys::members)
            .shared(Key.eachOf(member -> member.id() + "@" + member.address())));
    public static final Key<String> RAFT_CLUSTER = add(Key.text(
                    "raft.cluster",
                    "rollcall",
                    "1 to 255 characters",
                    "Name of the Raft group. All members must use the same name.",
                    text -> !text.isBlank() && text.length() <= 255)
            .shared());
    public static final Key<Optional<String>> RAFT_BIND = add(new Key<>(
            "raft.bind",
            "",
            "an address of this machine, or 0.0.0.0 for all",
            "Address on which the Raft port listens, if it differs from the address in `raft.members`.",
            text -> text.isBlank() ? Optional.empty() : Optional.of(text.strip())));
    public static final Key<Optional<Path>> RAFT_KEY_FILE =
            add(file("raft.tls-key-file", "This member's private key (PEM, unencrypted), for TLS between members."));
    public static final Key<Optional<Path>> RAFT_CERTIFICATES_FILE =
            add(file("raft.tls-certificates-file", "This member's certificate chain (PEM)."));
    public static final Key<Optional<Path>> RAFT_TRUSTED_FILE =
            add(file("raft.tls-trusted-file", "Certificate (PEM) of the CA that signs the members' certificates."));
    public static final Key<Duration> RAFT_ELECTION = add(Key.duration(
            "raft.election-timeout",
            "300ms",
            "50ms",
            "30s",
            "A member starts an election when it has not heard from a leader for one to two times this duration."));
    public static final Key<Integer> RAFT_LEAST_DISK = add(Key.number(
            "raft.least-disk-mib",
            256,
            0,
            1_048_576,
            "Persistent writes get 507 while the disk of `data-dir` has less free space than this."));
    public static final Key<Integer> RAFT_SNAPSHOT_ENTRIES = add(Key.number(
            "raft.snapshot-entries", 20_000, 100, 10_000_000, "Maximum number of log entries between two snapshots."));
    public static final Key<Duration> WARM_UP = add(Key.duration(
            "start.warm-up",
            "0s",
            "0s",
            "30s",
            "How long a starting node warms up its code before it is ready. Its first requests are then faster."));

    public static final Key<Duration> RESTART_GRACE = add(Key.duration(
            "proxies.restart-grace",
            "90s",
            "0s",
            "1h",
            "Minimum time for which a restarted node serves its saved registry. See docs/restarts.md."));

    public static final Key<Boolean> REMEMBER = add(new Key<>(
            "remember",
            "true",
            "true, false, or auto for true",
            "Whether the node saves the registry for a restart.",
            Key.autoFlag("remember", "").reading().andThen(given -> given.orElse(true)),
            Key.Kind.SCALAR));

    static {
        keysOf(ReplicatorSettings.class).forEach(Keys::add);
        // Each node applies these to the same instances.
        keysOf(ReplicaSettings.class).forEach(key -> add(key.shared()));
    }

    public static final Key<Boolean> SKIP_HELD = add(Key.flag(
                    "self-preservation.skip-held",
                    true,
                    "Whether the node may take held instances out of service. See docs/dead-hosts.md.")
            .shared());
    public static final Key<Duration> MAINTENANCE_DELAY = add(Key.duration(
                    "maintenance.delay",
                    "70s",
                    "0s",
                    "1h",
                    "How long `maintenance on` and a drain wait for the polls and caches of callers. If it is not set, a longer `dns.ttl` replaces the default.")
            .shared());

    public static final Key<Boolean> DELTA_ENABLED =
            add(Key.flag("delta.enabled", true, "Whether the node serves `apps/delta`. If not, that route returns 403.")
                    .shared());
    public static final Key<Duration> DELTA_RETENTION =
            add(Key.duration("delta.retention", "3m", "1s", "1h", "How long a change stays in the deltas.")
                    .shared());
    public static final Key<Integer> LIMIT_INSTANCES = add(Key.number(
                    "limits.instances",
                    1_000_000,
                    1,
                    10_000_000,
                    "Maximum number of instances, including persistent entries. Further registrations get 503. The heap budget (docs/production.md) may allow fewer.")
            .shared());
    public static final Key<Integer> LIMIT_NAMESPACE_INSTANCES = add(Key.number(
                    "limits.instances-per-namespace",
                    0,
                    0,
                    10_000_000,
                    "Maximum number of instances in each namespace except `public`. Further registrations get 503. 0 means no limit.")
            .shared());
    public static final Key<Integer> LIMIT_DOCUMENT = add(Key.number(
                    "limits.document-kib",
                    1_024,
                    1,
                    65_536,
                    "Maximum size of an uncompressed request body, and of an instance. A larger body gets 413.")
            .shared());
    public static final Key<Integer> LIMIT_BATCH = add(Key.number(
            "limits.batch-kib",
            8_192,
            1,
            65_536,
            "Maximum size of a Eureka server's batch, of `/api/v1/renewals` and of a restore."));
    public static final Key<Duration> LIMIT_BODY_TIME = add(Key.duration(
            "limits.body-time",
            "10s",
            "100ms",
            "5m",
            "Timeout for receiving a request's headers, and again for its body."));
    public static final Key<Integer> LIMIT_CONNECTIONS = add(
            Key.number(
                    "limits.connections",
                    100_000,
                    10,
                    10_000_000,
                    "Maximum number of open connections. The node closes an idle connection after 75 s, or after 10 s without a first request."));
    public static final Key<Integer> LIMIT_CONNECTIONS_PER_ADDRESS = add(Key.number(
            "limits.connections-per-address",
            50_000,
            1,
            10_000_000,
            "Maximum number of open connections from one IP address."));
    public static final Key<Integer> LIMIT_QUEUE = add(Key.number(
            "limits.queue",
            1_000,
            1,
            100_000,
            "Maximum number of queued requests of one kind. Further requests get 503."));
    public static final Key<Integer> LIMIT_WATCHERS = add(Key.number(
            "limits.watchers",
            20_000,
            0,
            1_000_000,
            "Maximum number of watchers on this node. Further watchers get 503."));
    public static final Key<Integer> LIMIT_WATCHERS_PER_ADDRESS = add(Key.number(
            "limits.watchers-per-address", 10_000, 1, 1_000_000, "Maximum number of watchers from one IP address."));
    public static final Key<Duration> LIMIT_WATCHER_LAG = add(Key.duration(
            "limits.watcher-lag",
            "30s",
            "1s",
            "5m",
            "The node disconnects a watcher that leaves its data unread for this long."));
    public static final Key<Integer> WORKERS = add(Key.number(
            "workers",
            0,
            0,
            1_000,
            "Number of threads for reads, and also for registrations. 0 means twice the CPUs, and at least 4."));
    public static final Key<Integer> CACHE = add(Key.number(
            "cache-mib",
            0,
            0,
            1_048_576,
            "Maximum memory for cached responses, within the heap budget. 0 means a quarter of the heap."));
    public static final Key<Boolean> HEALTH_ENABLED =
            add(Key.flag("health.enabled", true, "Whether the nodes check persistent entries over the network.")
                    .shared());
    public static final Key<Optional<Boolean>> HEALTH_EPHEMERAL = add(Key.autoFlag(
                    "health.ephemeral",
                    "Whether the nodes probe ephemeral instances to detect crashes. `auto` follows `health.enabled`. See docs/dead-hosts.md.")
            .shared());
    public static final Key<Duration> HEALTH_PROBE_INTERVAL = add(Key.duration(
            "health.probe-interval",
            "3s",
            "1s",
            "10m",
            "How often a node probes an ephemeral instance whose client keeps no direct connection."));
    public static final Key<CheckRules> HEALTH_CHECKS = add(Key.parts(
                    "health.checks",
                    "",
                    CheckRules.FORM,
                    "The health checks of persistent entries, by application. See docs/persistent-entries.md#health-checks.",
                    Key.Kind.SEMICOLONS,
                    CheckRules::parse)
            .shared(CheckRules::withoutSecrets));
    /** Empty for {@code auto}; see {@link Exposure#allowedTargets}. */
    public static final Key<Optional<AllowList>> HEALTH_ALLOW = add(Key.<Optional<AllowList>>parts(
                    "health.allow",
                    "auto",
                    "auto, or " + AllowList.FORMS,
                    "The addresses that health checks and probes may connect to. See docs/persistent-entries.md#permitted-targets.",
                    Key.Kind.COMMAS,
                    text -> text.equalsIgnoreCase("auto") ? Optional.empty() : Optional.of(AllowList.parse(text)))
            .shared(list -> list.map(AllowList::sorted).orElse("auto")));

    public static final Key<Integer> HEALTH_PARALLEL =
            add(Key.number("health.parallel", 64, 1, 1_000, "Maximum number of concurrent health checks."));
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
            "How much the node logs.",
            "error",
            "warn",
            "info",
            "debug",
            "trace"));
    public static final Key<String> LOG_FORMAT = add(Key.word(
            "log.format",
            "text",
            "text or json",
            "Format of the log. `json` writes one object per line.",
            "text",
            "json"));
    public static final Key<Boolean> LOG_REQUESTS = add(
            Key.flag("log.requests", false, "Whether the node logs each request. See docs/monitoring.md#requests."));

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
        return new Key<>(
                name,
                "",
                "the path of a file",
                meaning,
                text -> text.isBlank() ? Optional.empty() : Optional.of(Path.of(text)),
                Key.Kind.FILE);
    }

    private static Key<List<PeerSource>> peers(String name, AddressForm form, String meaning) {
        return Key.parts(name, "", form.forms(), meaning, Key.Kind.PEERS, text -> PeerSource.parse(text, form));
    }

    private static <T> Key<T> add(Key<T> key) {
        ALL.add(key);
        return key;
    }

    /** Returns the settings that a record of another module declares. */
    private static List<Key<?>> keysOf(Class<? extends Record> settings) {
        List<Key<?>> keys = new ArrayList<>();
        for (RecordComponent component : settings.getRecordComponents()) {
            Setting setting = component.getAnnotation(Setting.class);
            if (!setting.key().isEmpty()) {
                keys.add(Key.of(setting, component.getType()));
            }
        }
        return keys;
    }

    static List<Key<?>> core() {
        return Collections.unmodifiableList(ALL);
    }
}
