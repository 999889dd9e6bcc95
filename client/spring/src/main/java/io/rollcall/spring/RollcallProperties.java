package io.rollcall.spring;

import io.rollcall.client.ServerAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties of the starter.
 *
 * @param enabled whether this application uses the registry
 * @param servers URLs of the nodes, which may contain NAME:PASSWORD@
 * @param trustedFile CA certificates (PEM) for https URLs; Java's trust store by default
 * @param zone zone whose nodes and instances the application prefers; also sets the metadata zone
 * @param order position among several discovery clients; the lowest is asked first
 * @param refreshInterval poll interval while no node can push changes
 * @param startTimeout timeout of each wait at startup (registry, preloaded services, registration); zero does not wait
 * @param distrust how long the application keeps its instances when the registry suddenly loses most of them
 * @param serversByZone replaces servers with URLs by zone; without zone, the first zone is asked first
 * @param lookUp whether the application reads the registry; if not, it finds no instance
 * @param onlyUp whether lookups return only instances that are UP
 * @param connectTimeout timeout for connecting to a node
 * @param requestTimeout timeout for a registration, heartbeat or deregistration at one node
 * @param namespace namespace in which the application registers and looks up; public by default
 * @param onDemand whether the application loads each service at its first lookup, instead of the whole registry
 * @param applications services to load at startup; without on-demand, the application finds only these and itself
 * @param tokenFile file with a token for servers whose URL has no password; read before each request
 * @param keyFile private key (PEM) of the client certificate; read before each request
 * @param certificatesFile client certificate (PEM) with its chain
 */
@ConfigurationProperties(RollcallProperties.PREFIX)
public record RollcallProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("http://localhost:8761/eureka/") List<String> servers,
        @Nullable Path trustedFile,
        @Nullable String zone,
        @DefaultValue("0") int order,
        @DefaultValue("30s") Duration refreshInterval,
        @DefaultValue("5s") Duration startTimeout,
        @DefaultValue("2m") Duration distrust,
        @DefaultValue Own instance,
        @DefaultValue Stop stop,
        @DefaultValue Map<String, List<String>> serversByZone,
        @DefaultValue("true") boolean lookUp,
        @DefaultValue("true") boolean onlyUp,
        @DefaultValue("3s") Duration connectTimeout,
        @DefaultValue("8s") Duration requestTimeout,
        @Nullable String namespace,
        @DefaultValue("false") boolean onDemand,
        @DefaultValue List<String> applications,
        @Nullable Path tokenFile,
        @Nullable Path keyFile,
        @Nullable Path certificatesFile) {
    static final String PREFIX = "spring.cloud.rollcall";

    @ConstructorBinding
    public RollcallProperties {}

    /** Creates the properties of an application without a token or certificate. */
    public RollcallProperties(
            boolean enabled,
            List<String> servers,
            @Nullable Path trustedFile,
            @Nullable String zone,
            int order,
            Duration refreshInterval,
            Duration startTimeout,
            Duration distrust,
            Own instance,
            Stop stop,
            Map<String, List<String>> serversByZone,
            boolean lookUp,
            boolean onlyUp,
            Duration connectTimeout,
            Duration requestTimeout,
            @Nullable String namespace,
            boolean onDemand,
            List<String> applications) {
        this(
                enabled,
                servers,
                trustedFile,
                zone,
                order,
                refreshInterval,
                startTimeout,
                distrust,
                instance,
                stop,
                serversByZone,
                lookUp,
                onlyUp,
                connectTimeout,
                requestTimeout,
                namespace,
                onDemand,
                applications,
                null,
                null,
                null);
    }

    /** Creates the properties of an application that follows the whole registry. */
    public RollcallProperties(
            boolean enabled,
            List<String> servers,
            @Nullable Path trustedFile,
            @Nullable String zone,
            int order,
            Duration refreshInterval,
            Duration startTimeout,
            Duration distrust,
            Own instance,
            Stop stop,
            Map<String, List<String>> serversByZone,
            boolean lookUp,
            boolean onlyUp,
            Duration connectTimeout,
            Duration requestTimeout,
            @Nullable String namespace) {
        this(
                enabled,
                servers,
                trustedFile,
                zone,
                order,
                refreshInterval,
                startTimeout,
                distrust,
                instance,
                stop,
                serversByZone,
                lookUp,
                onlyUp,
                connectTimeout,
                requestTimeout,
                namespace,
                false,
                List.of());
    }

    /** Creates properties with the defaults for all that follow {@code stop}. */
    public RollcallProperties(
            boolean enabled,
            List<String> servers,
            @Nullable Path trustedFile,
            @Nullable String zone,
            int order,
            Duration refreshInterval,
            Duration startTimeout,
            Duration distrust,
            Own instance,
            Stop stop) {
        this(
                enabled,
                servers,
                trustedFile,
                zone,
                order,
                refreshInterval,
                startTimeout,
                distrust,
                instance,
                stop,
                Map.of(),
                true,
                true,
                Duration.ofSeconds(3),
                Duration.ofSeconds(8),
                null);
    }

    /**
     * The instance that this application registers.
     *
     * @param register whether the application registers itself
     * @param application name under which the application registers; spring.application.name by default
     * @param id unique name of this instance; host:application:port by default
     * @param hostname host name that callers use; this machine's by default
     * @param ipAddress IP address that callers use; that of the first network interface by default
     * @param preferIpAddress whether callers use the IP address instead of the host name
     * @param port port that callers use; the web server's by default
     * @param secure whether callers use TLS; true by default if server.ssl is set
     * @param initialStatus STARTING ends when the application accepts traffic; OUT_OF_SERVICE and DOWN stay
     * @param renewal heartbeat interval, in whole seconds
     * @param lease time after the last heartbeat until the instance expires, in whole seconds
     * @param metadata metadata of the instance, such as zone and weight
     * @param virtualAddress comma-separated names by which callers find the instance; application by default
     * @param secureVirtualAddress virtual address for Eureka clients that ask for TLS; application by default
     * @param group name of a group of applications, for tools that read it
     * @param securePort TLS port, if it differs from port; 0 means the web server's
     * @param plain whether port accepts calls without TLS; true by default unless secure is true
     */
    public record Own(
            @DefaultValue("true") boolean register,
            @Nullable String application,
            @Nullable String id,
            @Nullable String hostname,
            @Nullable String ipAddress,
            @DefaultValue("false") boolean preferIpAddress,
            @Nullable Integer port,
            @Nullable Boolean secure,
            @DefaultValue("STARTING") String initialStatus,
            @DefaultValue("30s") Duration renewal,
            @DefaultValue("90s") Duration lease,
            @DefaultValue Map<String, String> metadata,
            @Nullable String virtualAddress,
            @Nullable String secureVirtualAddress,
            @Nullable String group,
            @Nullable Integer securePort,
            @Nullable Boolean plain,
            @DefaultValue Pages links,
            @DefaultValue HealthCheck healthCheck) {
        @ConstructorBinding
        public Own {}

        /** Creates properties with the defaults for all that follow {@code metadata}. */
        public Own(
                boolean register,
                @Nullable String application,
                @Nullable String id,
                @Nullable String hostname,
                @Nullable String ipAddress,
                boolean preferIpAddress,
                @Nullable Integer port,
                @Nullable Boolean secure,
                String initialStatus,
                Duration renewal,
                Duration lease,
                Map<String, String> metadata) {
            this(
                    register,
                    application,
                    id,
                    hostname,
                    ipAddress,
                    preferIpAddress,
                    port,
                    secure,
                    initialStatus,
                    renewal,
                    lease,
                    metadata,
                    null,
                    null,
                    null,
                    null,
                    null,
                    new Pages(null, null, null, null),
                    new HealthCheck(false, Duration.ofSeconds(30)));
        }
    }

    /**
     * The links that the registry shows for this instance.
     *
     * @param home URL or path of the home page; / by default
     * @param status URL, or path below the context path, of the status page; the actuator's info by default
     * @param health URL, or path below the context path, of the health check; the actuator's health by default
     * @param secureHealth URL of the health check with TLS; by default health, if that has TLS
     */
    public record Pages(
            @Nullable String home,
            @Nullable String status,
            @Nullable String health,
            @Nullable String secureHealth) {}

    /**
     * Whether the health of the application decides its status.
     *
     * @param enabled whether the instance is DOWN while the actuator's health is not UP
     * @param interval interval between health checks
     */
    public record HealthCheck(
            @DefaultValue("false") boolean enabled,
            @DefaultValue("30s") Duration interval) {
        public HealthCheck {
            if (interval.isNegative() || interval.isZero()) {
                throw new IllegalArgumentException("interval " + interval + " is not more than zero");
            }
        }
    }

    /**
     * How the application leaves.
     *
     * @param drainTimeout longest wait at shutdown for callers that watch the registry; zero does not wait
     * @param waitForPollers longest wait at shutdown for callers that poll or cache
     */
    public record Stop(
            @DefaultValue("10s") Duration drainTimeout,
            @DefaultValue("0s") Duration waitForPollers) {}

    /** Returns a copy whose URLs have no name and no secret. */
    RollcallProperties withoutSecrets() {
        Map<String, List<String>> zones = new LinkedHashMap<>();
        serversByZone.forEach((name, urls) -> zones.put(name, withoutSecrets(urls)));
        return new RollcallProperties(
                enabled,
                withoutSecrets(servers),
                trustedFile,
                zone,
                order,
                refreshInterval,
                startTimeout,
                distrust,
                instance,
                stop,
                zones,
                lookUp,
                onlyUp,
                connectTimeout,
                requestTimeout,
                namespace,
                onDemand,
                applications,
                tokenFile,
                keyFile,
                certificatesFile);
    }

    private static List<String> withoutSecrets(List<String> urls) {
        return urls.stream()
                .flatMap(list -> ServerAddress.split(list).stream())
                .map(url -> url.replaceFirst("(?s)(\\w+://)?.*@", "$1"))
                .toList();
    }

    /** Returns only the servers, without their secrets. The metadata may contain secrets too. */
    @Override
    public String toString() {
        return "RollcallProperties[servers=" + withoutSecrets(servers) + "]";
    }
}
