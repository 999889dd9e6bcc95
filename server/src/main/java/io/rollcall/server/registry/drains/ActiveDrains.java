package io.rollcall.server.registry.drains;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.network.Placement;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The drains that apply at one moment, by host. Immutable. */
record ActiveDrains(Map<String, List<LastingDrain>> byHost) {
    /** A statement begins with its id, host name, application and IP address. */
    private static final int HEAD_BYTES = 400;

    List<LastingDrain> covering(InstanceKey key, EncodedInstance statement) {
        if (byHost.isEmpty()) {
            return List.of();
        }
        Placement place = placement(statement);
        if (!byHost.containsKey(place.hostName()) && !byHost.containsKey(place.ipAddr())) {
            return List.of();
        }
        return Stream.of(place.hostName(), place.ipAddr())
                .distinct()
                .flatMap(host -> byHost.getOrDefault(host, List.of()).stream())
                .filter(drain -> drain.target().covers(Namespace.of(key)))
                .toList();
    }

    /** Decodes only an unusual statement, because each registration passes here under the replica's lock. */
    private static Placement placement(EncodedInstance statement) {
        byte[] members = statement.members();
        String head = new String(members, 0, Math.min(members.length, HEAD_BYTES), StandardCharsets.UTF_8);
        String hostName = plainValue(head, "\"hostName\":\"");
        String ipAddr = plainValue(head, "\"ipAddr\":\"");
        return hostName == null || ipAddr == null
                ? Placement.of(statement.instance())
                : new Placement(hostName, ipAddr, "");
    }

    private static @Nullable String plainValue(String json, String prefix) {
        int start = json.indexOf(prefix);
        int end = start < 0 ? -1 : json.indexOf('"', start + prefix.length());
        return end < 0 || json.lastIndexOf('\\', end) > start ? null : json.substring(start + prefix.length(), end);
    }
}
