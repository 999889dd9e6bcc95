package io.rollcall.spring.test;

import java.util.stream.Stream;

/** A discovery client that an application can have in place of the starter. This class needs no Spring. */
enum ThirdPartyClient {
    NETFLIX("org.springframework.cloud.netflix.eureka.", "EurekaDiscoveryClient", "eureka.client.enabled"),
    ALIBABA("com.alibaba.cloud.nacos.discovery.", "NacosDiscoveryClient", "spring.cloud.nacos.discovery.enabled");

    private final String packagePrefix;
    private final String simpleName;
    final String enabledKey;

    ThirdPartyClient(String packagePrefix, String simpleName, String enabledKey) {
        this.packagePrefix = packagePrefix;
        this.simpleName = simpleName;
        this.enabledKey = enabledKey;
    }

    boolean isPresent() {
        return isOnClassPath(packagePrefix + simpleName);
    }

    /** Whether the class path has the starter or another client. */
    boolean hasAlternative() {
        return isOnClassPath("io.rollcall.spring.RollcallDiscoveryClient")
                || Stream.of(values()).anyMatch(other -> other != this && other.isPresent());
    }

    boolean owns(Object bean) {
        return bean.getClass().getName().startsWith(packagePrefix);
    }

    private static boolean isOnClassPath(String name) {
        return ThirdPartyClient.class.getResource("/" + name.replace('.', '/') + ".class") != null;
    }
}
