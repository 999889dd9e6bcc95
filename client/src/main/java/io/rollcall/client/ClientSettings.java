package io.rollcall.client;

import io.rollcall.client.internal.net.OwnAddress;
import io.rollcall.client.internal.settings.CallSettings;
import io.rollcall.client.internal.settings.Distrust;
import io.rollcall.client.internal.settings.HealthSettings;
import io.rollcall.client.internal.settings.LoginFiles;
import io.rollcall.client.internal.settings.LookUpScope;
import io.rollcall.client.internal.settings.LookUpSettings;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link RegistryClient}. Immutable. Create them with {@link #builder()}, whose methods describe each
 * setting with its default and limits.
 *
 * @param zone this client's zone; empty for none
 * @param instance the instance to register at the start; null for none
 * @param health null if no check sets the status
 * @param namespace the namespace of all servers; empty for those that their URLs name
 */
public record ClientSettings(
        List<ServerAddress> servers,
        String zone,
        @Nullable Instance instance,
        LookUpSettings lookUp,
        CallSettings calls,
        String namespace,
        LoginFiles login,
        @Nullable HealthSettings health) {

    public ClientSettings {
        servers = checked(servers, namespace);
        if (login.keyFile() != null
                && servers.stream()
                        .noneMatch(server -> server.base().getScheme().equals("https"))) {
            throw new IllegalArgumentException("a client certificate needs https, but the servers are " + servers);
        }
        if (instance != null) {
            instance.key().requireAddressable();
        }
    }

    /** Checks a list of servers, and returns their addresses in a namespace. */
    static List<ServerAddress> checked(List<ServerAddress> given, String namespace) {
        List<ServerAddress> servers =
                given.stream().map(server -> server.inNamespace(namespace)).toList();
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("no server is given");
        }
        if (servers.stream().map(ServerAddress::base).distinct().count() != servers.size()) {
            throw new IllegalArgumentException("a server is given twice: " + servers);
        }
        return servers;
    }

    /** Creates a builder with default settings. At least one server must be added. */
    public static Builder builder() {
        return new Builder();
    }

    /** Builds {@link ClientSettings}. All times are more than zero, unless a method allows it. Not thread-safe. */
    public static final class Builder {
        /** Placeholder for this client's own zone until the zone is known. No real zone has this name. */
        private static final String OWN_ZONE = "\0";

        private final List<ServerAddress> servers = new ArrayList<>();
        private @Nullable String zone;
        private String namespace = "";
        /** Creates the instance once the servers and the zone are known. */
        private Supplier<@Nullable Instance> instance = () -> null;

        private @Nullable HealthSettings health;
        private boolean lookUp = true;
        private final List<String> applications = new ArrayList<>();
        private @Nullable Duration firstLookUp;
        private @Nullable String applicationName;
        private Duration refreshInterval = Duration.ofSeconds(30);
        private boolean onlyUp = true;
        private boolean watch = true;
        private Distrust distrust = Distrust.DEFAULT;
        private @Nullable Path snapshot;
        private long maxBodyBytes = 256L << 20;
        private Duration connectTimeout = Duration.ofSeconds(3);
        private Duration requestTimeout = Duration.ofSeconds(8);
        private Duration fetchTimeout = Duration.ofSeconds(30);
        private Duration closeTimeout = Duration.ofSeconds(5);
        private Backoff quarantine = new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(5));
        private Backoff retry = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
        private @Nullable Path trusted;
        private LoginFiles login = LoginFiles.NONE;

        private Builder() {}

        /**
         * Adds a server in this client's own zone.
         *
         * @param url base URL such as {@code http://localhost:8761}, or several with commas; see {@link ServerAddress#of}
         * @throws IllegalArgumentException if the URL is invalid; the message contains no credentials
         */
        public Builder server(String url) {
            return serverOfZone(OWN_ZONE, url);
        }

        /** Adds servers in this client's own zone. */
        public Builder servers(List<URI> urls) {
            urls.forEach(url -> server(url.toString()));
            return this;
        }

        /** Adds a server in the zone {@code name}; otherwise like {@link #server}. */
        public Builder serverOfZone(String name, String url) {
            ServerAddress.split(url).forEach(one -> servers.add(ServerAddress.parse(one, name)));
            return this;
        }

        /**
         * Sets this client's zone. The client prefers servers and instances of its zone. Default: the metadata entry
         * {@code zone} of the instance, if there is one.
         */
        public Builder zone(String name) {
            this.zone = name;
            return this;
        }

        /**
         * Sets the namespace in which the client registers and looks up. Default: the one that the URL of a server
         * names with {@code /ns/NAME}, or {@code public}.
         */
        public Builder namespace(String name) {
            this.namespace = name;
            return this;
        }

        /**
         * Sets the instance to register at the start; {@link RegistryClient#register} does it later. Its lease terms
         * define the renewal interval; the client sets its lastDirtyTimestamp.
         */
        public Builder instance(Instance own) {
            this.instance = () -> own;
            return this;
        }

        /**
         * Registers a port of this machine at the start. The instance has this client's {@link #zone}, and the id
         * {@code ADDRESS:APPLICATION:PORT}, which stays the same through a restart.
         *
         * <p>The address is the one from which this machine reaches the servers. {@link #build} resolves their names to
         * find it. To give another address, use {@link Instance#of(String, String, int)}.
         */
        public Builder instance(String application, int port) {
            return instance(application, port, own -> own);
        }

        /** Same as {@link #instance(String, int)}, with a function that adds details, such as metadata or lease terms. */
        public Builder instance(String application, int port, UnaryOperator<Instance> details) {
            this.instance = () -> {
                List<URI> urls = checked(servers, namespace).stream()
                        .map(ServerAddress::base)
                        .toList();
                Instance own = Instance.of(application, OwnAddress.of(urls).getHostAddress(), port);
                return details.apply(
                        zone == null || zone.isEmpty() ? own : own.withMetadata(Map.of(Destination.ZONE, zone)));
            };
            return this;
        }

        /**
         * Sets a check that decides the status of this client's instance every 5 s. The instance is STARTING until the
         * first result, and then UP or DOWN. The check does not end OUT_OF_SERVICE, and so no drain. Default: none.
         *
         * @param isHealthy runs on a thread of the client, and may block. It counts as false if it throws, or if it has
         *     not returned when the next check is due
         */
        public Builder health(BooleanSupplier isHealthy) {
            return health(isHealthy, Duration.ofSeconds(5));
        }

        /** Same as {@link #health(BooleanSupplier)}, with another time between two checks. */
        public Builder health(BooleanSupplier isHealthy, Duration interval) {
            this.health = new HealthSettings(isHealthy, interval);
            return this;
        }

        /** Follows only these applications, by name or virtual address in any letter case. Default: all applications. */
        public Builder applications(String... names) {
            applications.addAll(List.of(names));
            return this;
        }

        /** Follows an application from its first look-up, which waits up to 2 s. {@link #applications} load at the start. */
        public Builder onDemand() {
            return onDemand(LookUpScope.USUAL_WAIT);
        }

        /** Same as {@link #onDemand()}, with another longest wait; zero for none. */
        public Builder onDemand(Duration wait) {
            this.firstLookUp = wait;
            return this;
        }

        /** Sets the name under which the registry shows this client as a caller. Default: that of the {@link #instance}. */
        public Builder applicationName(String name) {
            if (name.length() > Interest.LONGEST_NAME) {
                throw new IllegalArgumentException(
                        "applicationName has more than " + Interest.LONGEST_NAME + " characters");
            }
            this.applicationName = name;
            return this;
        }

        /** Turns look-ups off: the client does not read the registry, and every look-up is empty. */
        public Builder withoutLookUp() {
            this.lookUp = false;
            return this;
        }

        /**
         * Sets the time between two polls while no server is watched. Default: 30 s. The actual time is up to a tenth
         * shorter, at random.
         */
        public Builder refreshInterval(Duration interval) {
            this.refreshInterval = interval;
            return this;
        }

        /** Makes look-ups return instances of every status. Default: only UP. */
        public Builder everyStatus() {
            this.onlyUp = false;
            return this;
        }

        /**
         * Turns watching off: the client only polls. By default it watches a server that can push, receives each change
         * within milliseconds, and polls only while no server can push. Only a watch tells the client that a node is stale.
         */
        public Builder withoutWatch() {
            this.watch = false;
            return this;
        }

        /**
         * Sets how long servers must report that most of the registry is gone until the client accepts it. A server
         * that has just started, or that was cut off, reports this by mistake. Default: 2 min; zero accepts it at once.
         */
        public Builder distrust(Duration howLong) {
            return distrust(new Distrust(howLong, distrust.window(), distrust.few()));
        }

        /** Sets the complete rule for a list that suddenly empties. Default: {@link Distrust#DEFAULT}. */
        Builder distrust(Distrust rule) {
            this.distrust = rule;
            return this;
        }

        /**
         * Sets the file that keeps the registry for a start without servers. Default: none.
         *
         * <p>The file also keeps the names that were looked up on demand, and the next run follows them from its start.
         * A name leaves the file after seven days without a look-up. Delete the file before a start to forget it sooner.
         */
        public Builder snapshot(Path file) {
            this.snapshot = file;
            return this;
        }

        /** Sets the largest accepted answer in bytes, compressed or not. Default: 256 MiB; at least 1024. */
        public Builder maxBodyBytes(long bytes) {
            this.maxBodyBytes = bytes;
            return this;
        }

        /** Sets the timeout to open a connection. Default: 3 s. */
        public Builder connectTimeout(Duration limit) {
            this.connectTimeout = limit;
            return this;
        }

        /** Sets the timeout to register, renew or cancel at one server, including the complete answer. Default: 8 s. */
        public Builder requestTimeout(Duration limit) {
            this.requestTimeout = limit;
            return this;
        }

        /** Sets the timeout to read the registry from one server, including the complete answer. Default: 30 s. */
        public Builder fetchTimeout(Duration limit) {
            this.fetchTimeout = limit;
            return this;
        }

        /** Sets how long {@link RegistryClient#close()} waits for servers. Default: 5 s. */
        public Builder closeTimeout(Duration limit) {
            this.closeTimeout = limit;
            return this;
        }

        /**
         * Sets the certificates, in PEM format, of the authorities that may sign those of https servers. The file is
         * read at the start, and again when it changes. Default: the authorities of Java.
         */
        public Builder trust(Path file) {
            this.trusted = file;
            return this;
        }

        /**
         * Sets the file with a Bearer token for all servers whose URL has no password. The client reads the file before
         * each request, so another program can renew it. Default: none.
         */
        public Builder token(Path file) {
            this.login = new LoginFiles(file, login.keyFile(), login.certificatesFile());
            return this;
        }

        /**
         * Sets the client certificate for https servers. The client reads both PEM files before each request, and uses
         * a renewed pair once key and certificate match. Default: none.
         *
         * @param keyFile a private key without a password
         * @param certificatesFile its certificate, and those that lead up to the authority; may be the same file
         */
        public Builder certificate(Path keyFile, Path certificatesFile) {
            this.login = new LoginFiles(login.tokenFile(), keyFile, certificatesFile);
            return this;
        }

        /** Sets how long a failed server is avoided. Default: 5 s to 5 min. */
        public Builder quarantine(Backoff backoff) {
            this.quarantine = backoff;
            return this;
        }

        /**
         * Sets the delay after every server failed. Default: 1 s to 30 s, never longer than the interval of the failed
         * request.
         */
        public Builder retry(Backoff backoff) {
            this.retry = backoff;
            return this;
        }

        /**
         * Creates the settings.
         *
         * @throws IllegalArgumentException if a setting is missing, out of range or contradicts another one
         */
        public ClientSettings build() {
            Instance instance = this.instance.get();
            String ofInstance = instance == null ? "" : Destination.zoneOf(instance);
            String own = zone == null ? ofInstance : zone;
            String caller = Objects.requireNonNullElse(applicationName, instance == null ? "" : instance.app());
            return new ClientSettings(
                    servers.stream()
                            .map(server -> server.zone().equals(OWN_ZONE) ? server.inZone(own) : server)
                            .toList(),
                    own,
                    instance,
                    new LookUpSettings(
                            lookUp,
                            refreshInterval,
                            onlyUp,
                            watch,
                            distrust,
                            snapshot,
                            maxBodyBytes,
                            new LookUpScope(applications, firstLookUp, caller)),
                    new CallSettings(
                            connectTimeout, requestTimeout, fetchTimeout, closeTimeout, quarantine, retry, trusted),
                    namespace,
                    login,
                    health);
        }
    }
}
