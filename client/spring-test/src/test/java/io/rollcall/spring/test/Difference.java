package io.rollcall.spring.test;

import org.springframework.util.ClassUtils;

/** The intended differences between the Netflix client and the starter. docs/spring-boot.md has the same table. */
enum Difference {
    START("the instance is UP", "when its web server runs; never with `initial-status=STARTING`", "when it is ready"),
    READINESS("the application refuses traffic (`ReadinessState`)", "it stays UP", "it is OUT_OF_SERVICE"),
    CACHE("the load balancer keeps a list", "for 35 s", "not at all"),
    REFUSED_CALL(
            "an instance refuses a POST, or a call of the servlet gateway", "the call fails", "another one gets it"),
    APPLICATION_NAME("a lookup by an `appname` that is not a virtual address", "finds nothing", "finds the instances"),
    EMPTY_ID("an empty `instance-id`", "the host", "host:application:port, as without the setting"),
    TLS("`server.ssl` without `secure-port-enabled`", "callers use http", "callers use https"),
    LINKS("links to an actuator with TLS or another path", "need settings", "follow Spring's settings"),
    STATUS_UP("`POST /actuator/serviceregistry` with UP", "sets the override UP", "removes the override"),
    DEREGISTER("`ServiceRegistry.deregister`", "sets the status DOWN", "removes the entry"),
    TAKEN_OUT(
            "an instance stops after an operator has drained it",
            "its override ends",
            "its override lasts for its lease"),
    NO_WEB_SERVER("an application without a web server", "registers `server.port`", "registers only `instance.port`"),
    INVALID_URL(
            "a server's URL is invalid, or its host has an underscore", "the application starts", "the start fails");

    /** Whether this JVM has the starter. Otherwise it has the Netflix client. */
    static final boolean STARTER = ClassUtils.isPresent("io.rollcall.spring.RollcallProperties", null);

    private final String row;

    Difference(String situation, String netflix, String starter) {
        this.row = "| " + situation + " | " + netflix + " | " + starter + " |\n";
    }

    String row() {
        return row;
    }

    /** Returns what a test expects of the client of this JVM. */
    <T> T expected(T netflix, T starter) {
        return STARTER ? starter : netflix;
    }
}
