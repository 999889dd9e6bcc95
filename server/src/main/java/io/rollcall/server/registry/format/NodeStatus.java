package io.rollcall.server.registry.format;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The status page of a node, with the names and formats of Eureka's page.
 *
 * @param self the node as an instance
 */
public record NodeStatus(Machine machine, Peers peers, RegisteredInstance self) {
    /** The JVM has allocated {@code memoryBytes}, of which {@code usedBytes} are in use. */
    public record Machine(int cpus, long memoryBytes, long usedBytes, Duration uptime) {}

    /** The URLs of the node's peers. An available peer is registered at this node, an unavailable one is not. */
    public record Peers(List<String> registered, List<String> available, List<String> unavailable) {}

    /** Eureka has this page only in XML, and uses one of its class names as the root element. */
    public byte[] xml() {
        return EurekaXml.write(false, 0, xml -> {
            xml.start("com.netflix.eureka.util.StatusInfo");
            XmlInstanceWriter.map(xml, "generalStats", generalStats());
            XmlInstanceWriter.map(xml, "applicationStats", applicationStats());
            XmlInstanceWriter.full(xml, "instanceInfo", self);
            xml.end();
        });
    }

    public byte[] json() {
        return Json.write(json -> {
            json.writeStartObject();
            writeStats(json, "generalStats", generalStats());
            writeStats(json, "applicationStats", applicationStats());
            json.writeFieldName("instanceInfo");
            EurekaJson.writeInstance(json, self);
            json.writeEndObject();
        });
    }

    private static void writeStats(JsonGenerator json, String field, Map<String, String> stats) throws IOException {
        json.writeObjectFieldStart(field);
        for (Map.Entry<String, String> stat : stats.entrySet()) {
            json.writeStringField(stat.getKey(), stat.getValue());
        }
        json.writeEndObject();
    }

    Map<String, String> generalStats() {
        long mebibyte = 1 << 20;
        long usedPercent = machine.memoryBytes <= 0 ? 0 : machine.usedBytes * 100 / machine.memoryBytes;
        Map<String, String> stats = new LinkedHashMap<>();
        stats.put("num-of-cpus", Integer.toString(machine.cpus));
        stats.put("total-avail-memory", machine.memoryBytes / mebibyte + "mb");
        stats.put("current-memory-usage", machine.usedBytes / mebibyte + "mb (" + usedPercent + "%)");
        stats.put("server-uptime", uptime());
        return stats;
    }

    private String uptime() {
        long days = machine.uptime.toDays();
        String clock =
                String.format(Locale.ROOT, "%02d:%02d", machine.uptime.toHoursPart(), machine.uptime.toMinutesPart());
        return days == 0 ? clock : days + (days == 1 ? " day " : " days ") + clock;
    }

    private Map<String, String> applicationStats() {
        Map<String, String> stats = new LinkedHashMap<>();
        stats.put("registered-replicas", String.join(", ", peers.registered));
        stats.put("available-replicas", eachWithComma(peers.available));
        stats.put("unavailable-replicas", eachWithComma(peers.unavailable));
        return stats;
    }

    /** Eureka's page ends these two lists with a comma. */
    private static String eachWithComma(List<String> urls) {
        return urls.isEmpty() ? "" : String.join(",", urls) + ",";
    }
}
