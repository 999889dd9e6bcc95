package io.rollcall.server.conformance.readers.clients;

import java.util.Map;
import java.util.TreeMap;

/**
 * What an instance says about itself when it registers.
 *
 * @param isHealthy false only for a Nacos client, which can be both disabled and unhealthy
 * @param version the metadata entry of that name
 * @param checkPort the port for a health check; 0 for none
 */
public record Claim(String status, boolean isHealthy, int weight, String version, int checkPort) {
    boolean isEnabled() {
        return !status.equals("OUT_OF_SERVICE");
    }

    Map<String, String> metadata() {
        Map<String, String> metadata = new TreeMap<>(Map.of("version", version));
        if (checkPort != 0) {
            metadata.put("rollcall.check", "tcp");
            metadata.put("rollcall.check.port", Integer.toString(checkPort));
            metadata.put("rollcall.check.interval", "1s");
            metadata.put("rollcall.check.timeout", "1s");
            metadata.put("rollcall.check.healthy-after", "1");
            metadata.put("rollcall.check.unhealthy-after", "1");
        }
        return metadata;
    }
}
