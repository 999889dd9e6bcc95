package io.rollcall.spring.eureka;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The servers that {@code eureka.client.service-url}, {@code availability-zones} and {@code region} select.
 *
 * @param plain comma-separated URLs of servers without a zone; empty for none
 * @param byZone comma-separated URLs by zone, the preferred zone first
 * @param unused keys of {@code service-url} that are not selected
 */
record EurekaServers(String plain, Map<String, String> byZone, List<String> unused) {
    private static final String DEFAULT_ZONE = "defaultZone";

    static EurekaServers of(PropertyLookup properties) {
        Map<String, String> urls = withValues(properties.below("eureka.client.service-url"));
        String region = properties.text("eureka.client.region");
        String named = withValues(properties.below("eureka.client.availability-zones"))
                .getOrDefault(region.isEmpty() ? "us-east-1" : region, "");
        List<String> zones = Stream.of(named.split(",", -1))
                .map(String::strip)
                .filter(zone -> !zone.isEmpty())
                .toList();

        String ofDefaultZone = urls.getOrDefault(DEFAULT_ZONE, "");
        Map<String, String> byZone = new LinkedHashMap<>();
        zones.forEach(zone -> byZone.put(zone, urls.getOrDefault(zone, ofDefaultZone)));
        if (byZone.values().stream().allMatch(String::isEmpty) && ofDefaultZone.isEmpty()) {
            // No URL is selected. All are used then, where the Netflix client would ask localhost.
            return new EurekaServers(String.join(",", urls.values()), Map.of(), List.of());
        }
        zones.forEach(urls::remove);
        if (zones.isEmpty() || byZone.containsValue(ofDefaultZone)) {
            urls.remove(DEFAULT_ZONE);
        }
        return new EurekaServers(zones.isEmpty() ? ofDefaultZone : "", byZone, new ArrayList<>(urls.keySet()));
    }

    /** Ignores the letter case of keys, because an environment variable has none. */
    private static Map<String, String> withValues(Map<String, String> entries) {
        Map<String, String> kept = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        entries.forEach((key, value) -> {
            if (!value.isBlank()) {
                kept.putIfAbsent(key, value);
            }
        });
        return kept;
    }
}
