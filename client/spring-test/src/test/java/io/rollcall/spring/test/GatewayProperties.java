package io.rollcall.spring.test;

import java.util.List;
import org.springframework.boot.SpringBootVersion;

/** The properties of both gateways, whose prefixes changed with Spring Boot 3.5. */
final class GatewayProperties {
    private static final boolean IS_OLD = SpringBootVersion.getVersion().matches("3\\.[34]\\..*");

    static final String REACTIVE = IS_OLD ? "spring.cloud.gateway." : "spring.cloud.gateway.server.webflux.";
    static final String SERVLET = IS_OLD ? "spring.cloud.gateway.mvc." : "spring.cloud.gateway.server.webmvc.";

    private GatewayProperties() {}

    /** Returns the settings below {@code key} that route {@code /SERVICE} to a service. */
    static List<String> route(String key, String service) {
        return List.of(key + ".id=" + service, key + ".uri=lb://" + service, key + ".predicates[0]=Path=/" + service);
    }
}
