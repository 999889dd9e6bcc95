package io.rollcall.client.model;

import io.rollcall.client.model.internal.HostAndPort;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How callers reach an instance, and how many calls it gets. All protocols of the server, the Java client and the Spring
 * starter take these rules from here. docs/traffic.md states them.
 *
 * @param ipAddr as it was registered, so it can also be a name
 * @param weight from 0 to {@link #MAX_WEIGHT}; only the ratio to the weights of other instances matters
 * @param hasOperatorWeight whether an operator has set the weight, and not the instance
 * @param zone in lower case; empty for none
 */
public record Destination(
        String hostName,
        String ipAddr,
        Port plainPort,
        Port securePort,
        double weight,
        boolean hasOperatorWeight,
        String zone) {

    /** The metadata in which the registry shows the weight that an operator has set. */
    public static final String OPERATOR_WEIGHT = "rollcall.weight";

    /** The metadata that holds the weight of a Nacos client, unless that is 1. */
    public static final String NACOS_WEIGHT = "nacos.weight";

    /** The metadata in which all other clients register their weight. */
    public static final String WEIGHT = "weight";

    /** The metadata in which an instance registers its zone. */
    public static final String ZONE = "zone";

    /** The metadata that is {@code nacos} if a Nacos client has registered the instance. */
    public static final String PROTOCOL = "rollcall.protocol";

    /** The metadata that names the namespace or remote from which the registry has borrowed the instance. */
    public static final String ORIGIN = "rollcall.origin";

    /** The metadata that names the Kubernetes remote from which a registry has read a pod. */
    public static final String KUBERNETES = "rollcall.kubernetes";

    /** The greatest weight that Nacos can express. Greater ones count as this one. */
    public static final double MAX_WEIGHT = 10_000;

    /** Applies the rules to an instance. */
    public static Destination of(Instance instance) {
        Map<String, String> metadata = instance.metadata();
        return new Destination(
                instance.hostName(),
                instance.ipAddr(),
                instance.port(),
                instance.securePort(),
                weightOf(metadata),
                !Double.isNaN(parse(metadata.get(OPERATOR_WEIGHT))),
                zoneOf(instance).toLowerCase(Locale.ROOT));
    }

    /** The weight that an operator has set, or else the registered one. */
    public static double weightOf(Map<String, String> metadata) {
        double ofOperator = parse(metadata.get(OPERATOR_WEIGHT));
        return Double.isNaN(ofOperator) ? registeredWeight(metadata) : ofOperator;
    }

    /** The weight without that of an operator; 1 if it is missing, negative or not a number. */
    public static double registeredWeight(Map<String, String> metadata) {
        // Dubbo keeps a weight of its own in the metadata, which Nacos clients do not take for theirs.
        boolean isOfNacos = metadata.containsKey(NACOS_WEIGHT) || "nacos".equals(metadata.get(PROTOCOL));
        double weight = parse(metadata.get(isOfNacos ? NACOS_WEIGHT : WEIGHT));
        return Double.isNaN(weight) ? 1 : weight;
    }

    /** Returns NaN for no weight. Any client can write the text, and a wrong one must not break its application. */
    private static double parse(@Nullable String text) {
        try {
            double weight = text == null ? Double.NaN : Double.parseDouble(text);
            return weight >= 0 ? Math.min(Math.abs(weight), MAX_WEIGHT) : Double.NaN;
        } catch (NumberFormatException noNumber) {
            return Double.NaN;
        }
    }

    /** The zone in its registered spelling: that of the metadata, or else Amazon's availability zone; empty for none. */
    public static String zoneOf(Instance instance) {
        String zone = instance.metadata().getOrDefault(ZONE, "").strip();
        return zone.isEmpty()
                ? instance.dataCenter()
                        .metadata()
                        .getOrDefault("availability-zone", "")
                        .strip()
                : zone;
    }

    /**
     * The part of the calls that each destination gets, in the given order. The parts add up to 1. If all weights are 0,
     * the parts are equal, because callers would otherwise have no instance.
     *
     * @param destinations those that a caller chooses from, usually the instances of an application that are UP
     */
    public static double[] shares(List<Destination> destinations) {
        double[] weights =
                destinations.stream().mapToDouble(Destination::weight).toArray();
        double sum = Arrays.stream(weights).sum();
        return Arrays.stream(weights)
                .map(weight -> share(weight, sum, weights.length))
                .toArray();
    }

    /** One of the {@link #shares}, from the sum of the weights and the number of all destinations. */
    public static double share(double weight, double sum, int destinations) {
        return sum == 0 ? 1.0 / destinations : weight / sum;
    }

    /** The IP address as it was registered, or the host name if the instance has registered none. */
    public String address() {
        return ipAddr.equals(hostName) || HostAndPort.ipAddress(ipAddr).isPresent() ? ipAddr : hostName;
    }

    /** The port for a caller that does not ask for TLS: the plain one, or else the secure one; 0 if none is enabled. */
    public int port() {
        if (plainPort.enabled()) {
            return plainPort.number();
        }
        return securePort.enabled() ? securePort.number() : 0;
    }

    /** Whether {@link #port} needs TLS. */
    public boolean isSecure() {
        return !plainPort.enabled() && securePort.enabled();
    }

    /** Compares in any letter case. No instance is in the empty zone. */
    public boolean isIn(String otherZone) {
        return !zone.isEmpty() && zone.equals(otherZone.strip().toLowerCase(Locale.ROOT));
    }
}
