package io.rollcall.spring.eureka;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The settings of the Netflix client that have no effect here, each with the reason and what to set instead. */
final class IgnoredSettings {
    /**
     * @param names without {@code eureka.}. A final {@code .*} stands for all names below, and {@code =value} names the
     *     value that describes what the starter does, and needs no warning
     */
    private record Reason(String text, List<String> names) {
        Reason(String text, String... names) {
            this(text, List.of(names));
        }
    }

    private static final List<Reason> REASONS = List.of(
            new Reason(
                    "the starter reads keys and certificates in PEM format; set"
                            + " spring.cloud.rollcall.trusted-file, and for a client certificate key-file and certificates-file",
                    "client.tls.enabled=false",
                    "client.tls.key-password",
                    "client.tls.key-store",
                    "client.tls.key-store-password",
                    "client.tls.key-store-type",
                    "client.tls.trust-store",
                    "client.tls.trust-store-password",
                    "client.tls.trust-store-type"),
            new Reason(
                    "the starter uses the proxy of the JVM; set the system properties http.proxyHost or https.proxyHost",
                    "client.proxy-host",
                    "client.proxy-port",
                    "client.proxy-user-name",
                    "client.proxy-password"),
            new Reason(
                    "the starter reads no servers from DNS records; set spring.cloud.rollcall.servers",
                    "client.use-dns-for-fetching-service-urls=false",
                    "client.eureka-server-d-n-s-name",
                    "client.eureka-server-port",
                    "client.eureka-server-u-r-l-context",
                    "client.eureka-service-url-poll-interval-seconds"),
            new Reason(
                    "the starter follows no redirect; set spring.cloud.rollcall.servers to the final URLs",
                    "client.allow-redirects=false"),
            new Reason(
                    "the starter asks the servers of its own zone first; set spring.cloud.rollcall.servers to ask any",
                    "client.prefer-same-zone-eureka=true"),
            new Reason("the starter reads one registry; remove it", "client.fetch-remote-regions-registry"),
            new Reason(
                    "the starter follows all applications by default; set spring.cloud.rollcall.applications",
                    "client.registry-refresh-single-vip-address"),
            new Reason(
                    "the starter has no second registry; add further servers to spring.cloud.rollcall.servers",
                    "client.backup-registry-impl"),
            new Reason(
                    "the application starts without a registry, and registers later; set"
                            + " spring.cloud.rollcall.start-timeout to wait longer",
                    "client.should-enforce-registration-at-init=false"),
            new Reason(
                    "a clean stop always removes the instance; see spring.cloud.rollcall.stop.*",
                    "client.should-unregister-on-shutdown=true"),
            new Reason(
                    "the starter follows each refresh; set spring.cloud.refresh.enabled=false to have none",
                    "client.refresh.enable=true"),
            new Reason(
                    "the starter sends each change at once; remove it",
                    "client.on-demand-update-status-change=true",
                    "client.initial-instance-info-replication-interval-seconds"),
            new Reason(
                    "a health other than UP always gives the status DOWN; set management.endpoint.health.status.order",
                    "client.status.mapping.*"),
            new Reason(
                    "the starter has its own HTTP client and threads; set spring.cloud.rollcall.connect-timeout and"
                            + " request-timeout, or remove it",
                    "client.jersey.enabled",
                    "client.restclient.enabled",
                    "client.webclient.enabled",
                    "client.timeout.connect-request-timeout",
                    "client.restclient.timeout.connect-request-timeout",
                    "client.rest-template-timeout.connect-request-timeout",
                    "client.eureka-connection-idle-timeout-seconds",
                    "client.eureka-server-total-connections",
                    "client.eureka-server-total-connections-per-host",
                    "client.cache-refresh-executor-exponential-back-off-bound",
                    "client.cache-refresh-executor-thread-pool-size",
                    "client.heartbeat-executor-exponential-back-off-bound",
                    "client.heartbeat-executor-thread-pool-size"),
            new Reason(
                    "the starter chooses the format of its requests itself; remove it",
                    "client.client-data-accept",
                    "client.decoder-name",
                    "client.encoder-name",
                    "client.disable-delta=false",
                    "client.log-delta-diff=false",
                    "client.g-zip-content=true",
                    "client.dollar-replacement",
                    "client.escape-char-replacement"),
            new Reason(
                    "the starter knows nothing of Amazon's data centers; set spring.cloud.rollcall.instance.hostname,"
                            + " ip-address or metadata",
                    "instance.a-s-g-name",
                    "instance.data-center-info.*",
                    "instance.default-address-resolution-order"),
            new Reason(
                    "the instance is UP once the application is ready; set"
                            + " spring.cloud.rollcall.instance.initial-status=UP to receive traffic earlier",
                    "instance.instance-enabled-onit=false"),
            new Reason(
                    "it is internal to the Netflix client; remove it",
                    "client.property-resolver",
                    "instance.environment",
                    "instance.namespace"));

    /** The only setting of the Netflix client with another prefix. */
    private static final String ZONE_FROM_HOST = "spring.cloud.loadbalancer.eureka.approximate-zone-from-hostname";

    private IgnoredSettings() {}

    /** @param understood the other names that are known, in the form of {@link Reason#names} */
    static Stream<String> warnings(PropertyLookup properties, List<String> understood) {
        Stream<String> ignored = REASONS.stream()
                .flatMap(reason -> reason.names.stream()
                        .filter(name -> asksForMore(properties, name))
                        .map(name -> warning(withoutValue(name), reason.text)));
        Stream<String> zone = properties.flag(ZONE_FROM_HOST, false)
                ? Stream.of(
                        ZONE_FROM_HOST + " has no effect: the starter guesses no zone; set spring.cloud.rollcall.zone")
                : Stream.empty();
        return Stream.of(ignored, zone, unknown(properties, understood)).flatMap(lines -> lines);
    }

    static String warning(String name, String reason) {
        return "eureka." + name + " has no effect: " + reason;
    }

    private static boolean asksForMore(PropertyLookup properties, String name) {
        String full = "eureka." + withoutValue(name);
        if (name.endsWith(".*")) {
            return !properties.below(full).isEmpty();
        }
        String[] values = properties.get(full, String[].class);
        return values != null && values.length > 0 && !name.endsWith("=" + values[0].toLowerCase(Locale.ROOT));
    }

    private static String withoutValue(String name) {
        return name.replaceFirst("=.*|\\.\\*$", "");
    }

    /** Finds typing errors, and the settings of a newer Netflix client. */
    private static Stream<String> unknown(PropertyLookup properties, List<String> understood) {
        List<String> known = Stream.concat(
                        understood.stream(), REASONS.stream().flatMap(reason -> reason.names.stream()))
                .toList();
        return Stream.of("client", "instance")
                .flatMap(part -> properties.below("eureka." + part).entrySet().stream()
                        .filter(entry -> !entry.getValue().isBlank())
                        .map(entry -> part + "." + entry.getKey()))
                .filter(name -> known.stream().noneMatch(candidate -> matches(candidate, name)))
                .map(name -> warning(name, "the starter does not know it; correct its name, or remove it"));
    }

    private static boolean matches(String known, String name) {
        String wanted = letters(withoutValue(known));
        return known.endsWith(".*")
                ? letters(name).startsWith(wanted)
                : letters(name).equals(wanted);
    }

    /** Removes what differs between the spellings of a name, and the index of a list. */
    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }
}
