package io.rollcall.server.protocol.nacos.mapping;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.WritableText;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * An instance as Nacos clients know it.
 *
 * @param cluster a part of the service that clients can ask for; empty stands for {@link #DEFAULT_CLUSTER}
 * @param enabled false if the instance is to get no traffic
 */
public record NacosInstance(
        String ip,
        int port,
        String cluster,
        double weight,
        boolean healthy,
        boolean enabled,
        boolean ephemeral,
        Map<String, String> metadata) {

    public static final String DEFAULT_CLUSTER = "DEFAULT";

    /** Requests separate clusters by commas, and instance ids their parts by colons. */
    private static final Pattern CLUSTER = Pattern.compile("[^,:/\\s\\p{Cc}]{1,64}");

    /** An IP address or a host name. */
    private static final Pattern HOST = Pattern.compile("[\\p{L}\\p{N}._:%\\[\\]-]{1,253}");

    /** @throws InvalidInstanceException with the name of the field that is wrong */
    public NacosInstance {
        if (!HOST.matcher(ip).matches()) {
            throw new InvalidInstanceException(
                    ip.isBlank() ? "ip is missing" : "ip '" + Excerpt.of(ip) + "' is no address and no host name");
        }
        if (port < 0 || port > Port.GREATEST) {
            throw new InvalidInstanceException("port " + port + " is out of range 0 to " + Port.GREATEST);
        }
        cluster = cluster.isEmpty() ? DEFAULT_CLUSTER : cluster;
        if (!isCluster(cluster)) {
            throw new InvalidInstanceException("clusterName '" + Excerpt.of(cluster)
                    + "' is not allowed; use up to 64 characters without spaces, commas, colons and slashes");
        }
        if (!(weight >= 0)) {
            throw new InvalidInstanceException("weight " + weight + " is not allowed; use 0 to 10000");
        }
        weight = Math.min(Math.abs(weight), Destination.MAX_WEIGHT);
        metadata = Collections.unmodifiableMap(new LinkedHashMap<>(metadata));
    }

    public static boolean isCluster(String name) {
        return name.equals(DEFAULT_CLUSTER)
                || (CLUSTER.matcher(name).matches() && WritableText.unwritable(name, 0) < 0);
    }

    public NacosInstance withMetadata(Map<String, String> other) {
        return new NacosInstance(ip, port, cluster, weight, healthy, enabled, ephemeral, other);
    }

    public NacosInstance unhealthy() {
        return new NacosInstance(ip, port, cluster, weight, false, enabled, ephemeral, metadata);
    }

    public NacosInstance asEphemeral() {
        return new NacosInstance(ip, port, cluster, weight, healthy, enabled, true, metadata);
    }

    public NacosInstance disabled() {
        return new NacosInstance(ip, port, cluster, weight, healthy, false, ephemeral, metadata);
    }

    /** The address and the port, with which the ids of all clusters begin. */
    public String address() {
        return ip + ":" + port;
    }

    /** The instance id in the registry. */
    public String id() {
        return address() + (cluster.equals(DEFAULT_CLUSTER) ? "" : ":" + cluster);
    }
}
