package io.rollcall.spring.eureka;

import org.springframework.util.ClassUtils;

/** Spring Cloud's Netflix client, which an application may have beside the starter. */
public final class NetflixClient {
    private static final boolean PRESENT = ClassUtils.isPresent(
            "org.springframework.cloud.netflix.eureka.EurekaClientAutoConfiguration",
            NetflixClient.class.getClassLoader());

    private NetflixClient() {}

    public static boolean isPresent() {
        return PRESENT;
    }

    public static boolean isActive(PropertyLookup properties) {
        return PRESENT && properties.flag("eureka.client.enabled", true);
    }
}
