package io.rollcall.server.node;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.KeyTable;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.protocol.consul.ConsulFeature;
import io.rollcall.server.protocol.dns.DnsFeature;
import io.rollcall.server.protocol.eureka.EurekaFeature;
import io.rollcall.server.protocol.metrics.MetricsFeature;
import io.rollcall.server.protocol.nacos.NacosFeature;
import io.rollcall.server.protocol.peers.PeersFeature;
import io.rollcall.server.protocol.v1.NativeApiFeature;
import io.rollcall.server.protocol.v1.page.PageFeature;
import io.rollcall.server.remotes.RemotesFeature;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The protocols of Rollcall, and what they add to a configuration. */
public final class Features {
    /** One line for each protocol. They start in this order. */
    public static final List<Feature> ALL = List.of(
            new PeersFeature(),
            new EurekaFeature(),
            new NativeApiFeature(),
            new PageFeature(),
            new DnsFeature(),
            new ConsulFeature(),
            new NacosFeature(),
            new RemotesFeature(NacosFeature::reader),
            new MetricsFeature());

    /** All configuration keys. */
    public static final KeyTable KEYS = keys(ALL);

    private Features() {}

    public static KeyTable keys(List<Feature> features) {
        return KeyTable.CORE.with(
                features.stream().flatMap(feature -> feature.keys().stream()).toList());
    }

    /** Reads a configuration with all keys as {@link Config#resolve} does, and lets the features validate it. */
    public static Config resolve(Optional<Path> file, Map<String, String> environment, Map<String, String> flags) {
        return Config.resolve(KEYS, file, environment, flags, config -> validate(ALL, config));
    }

    /** Returns the defaults of all keys, overridden by the given values. */
    public static Config config(Map<String, String> values) {
        return resolve(Optional.empty(), Map.of(), values);
    }

    public static List<Feature> on(List<Feature> features, Config config) {
        return features.stream().filter(feature -> feature.isOn(config)).toList();
    }

    /** Returns the {@link Feature#gaps} of all features that are on. */
    public static List<String> gaps(List<Feature> features, Config config) {
        return on(features, config).stream()
                .flatMap(feature -> feature.gaps(config).stream())
                .toList();
    }

    static void validate(List<Feature> features, Config config) {
        on(features, config).forEach(feature -> feature.validate(config));
        List<String> gaps = gaps(features, config);
        if (!gaps.isEmpty() && !config.get(Keys.INSECURE)) {
            throw new InvalidConfigException(String.join("; ", gaps) + "; close this, or permit it with --insecure");
        }
    }

    /** Adds the ports and their keys to a feature's failure to listen. */
    static IOException explained(Feature feature, Config config, BindException failed) {
        String ports = feature.ports(config).stream()
                .map(port -> port.host() + " port " + port.number() + " ("
                        + port.key().name() + ")")
                .collect(Collectors.joining(" or "));
        return new IOException(
                "cannot listen on " + ports + ": " + failed.getMessage() + "; choose another port or address", failed);
    }
}
