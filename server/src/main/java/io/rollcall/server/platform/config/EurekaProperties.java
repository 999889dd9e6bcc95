package io.rollcall.server.platform.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The properties of a Spring Cloud Eureka server, and what takes their place here. */
final class EurekaProperties {
    /**
     * @param names a regular expression for the names of properties in their {@linkplain #uniform uniform spelling}
     * @param advice a clause that says what to do instead
     */
    private record Row(String names, String advice) {}

    /** The first matching row counts. */
    private static final List<Row> ROWS = List.of(
            use("serverport", "port"),
            use("serveraddress", "bind"),
            use("serverservletcontextpath", "http.context-path"),
            use("servershutdown|springlifecycletimeoutpershutdownphase", "shutdown.grace"),
            use("serversslkeystore.*|serversslenabled", "tls.key-file and tls.certificates-file, which name PEM files"),
            use("serverssl(certificateprivatekey|key.*)", "tls.key-file"),
            use("serversslcertificate", "tls.certificates-file"),
            use("serverssltrust.*", "tls.trusted-file"),
            use("servertomcatmaxconnections", "limits.connections"),
            use("servertomcatthreadsmax", "workers"),
            use("servertomcataccesslog.*", "log.requests"),
            use("logginglevel.*", "log.level"),
            use(
                    "springsecurity.*",
                    "access.file, which rollcall init writes; without it the node asks for no credentials"),
            use("eurekaclientserviceurl.*", "peers for Rollcall nodes, and eureka-peers for Eureka servers"),
            use("eurekaclienttls.*", "eureka-peers-certificates-file"),
            use("eurekaserverenableselfpreservation", "self-preservation.enabled"),
            use("eurekaserverdisabledelta", "delta.enabled, with the opposite value"),
            use("eurekaserverretentiontimeinmsindeltaqueue", "delta.retention"),
            use("eurekaserver(waittimeinmswhensyncempty|registrysync.*)", "sync.timeout"),
            use("eurekaserverremoteregionurls.*", "remotes; see docs/regions.md"),
            use("eurekaserverremoteregionregistryfetchinterval", "remotes-poll"),
            use("eurekaserverremoteregiontruststore.*", "trusted-file= in remotes, which names a PEM file"),
            new Row("eurekaserverdisabletransparentfallbacktootherregion", "a remote has a namespace of its own"),
            new Row("eurekaserverremoteregionappwhitelist.*", "a remote shows all applications of its namespace"),
            new Row("eurekaserver.*remoteregion.*", "it is not needed: see remotes"),
            new Row("eurekaserver.*responsecache.*", "it is not needed: a response always has the node's latest write"),
            new Row(
                    "eurekaserverevictioninterval.*",
                    "it is not needed: an instance is removed when its lease expires"),
            new Row(
                    "eurekaserver(renewal.*threshold.*|expectedclientrenewal.*)",
                    "it is not needed: self-preservation counts evictions, not heartbeats"),
            new Row("eureka(server|client|instance|dashboard|datacenter|environment).*", "it is not needed"),
            new Row("(server|spring|management|logging).+", "it is not needed"));

    private EurekaProperties() {}

    private static Row use(String names, String keys) {
        return new Row(names, "use " + keys);
    }

    /** Returns what to do instead of setting this property; empty if no Eureka server has such a property. */
    static Optional<String> advice(String name) {
        String uniform = uniform(name);
        return ROWS.stream()
                .filter(row -> uniform.matches(row.names))
                .map(Row::advice)
                .findFirst();
    }

    /** Drops letter case and separators. Spring ignores both, in files and in the names of variables. */
    static String uniform(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }
}
