package io.rollcall.server.registry.history;

import com.fasterxml.jackson.core.JsonParser;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Json;
import io.rollcall.server.platform.network.Placement;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The address and the zone that an instance has registered.
 *
 * @param port the plain port, or else the secure one; 0 if both are disabled
 */
public record InstanceAddress(String hostName, String ipAddr, int port, String zone) {
    /** The longest DNS name fits into this length. */
    private static final int MOST_CHARACTERS = 255;

    /** The heap of this record and its strings, without their characters. */
    private static final int BYTES = 176;

    public static InstanceAddress of(Instance instance) {
        Port port = instance.port().enabled() ? instance.port() : instance.securePort();
        return shortened(
                instance.hostName(),
                instance.ipAddr(),
                port.enabled() ? port.number() : 0,
                Destination.zoneOf(instance));
    }

    private static InstanceAddress shortened(String hostName, String ipAddr, int port, String zone) {
        return new InstanceAddress(
                Excerpt.of(hostName, MOST_CHARACTERS),
                Excerpt.of(ipAddr, MOST_CHARACTERS),
                port,
                Excerpt.of(zone, MOST_CHARACTERS));
    }

    /**
     * Returns null if decoding fails. That can happen because entries from the Raft log are not validated again. An
     * exception here would make the write fail, only for the sake of its history.
     */
    static @Nullable InstanceAddress decode(EncodedInstance encoded) {
        byte[] members = encoded.members();
        byte[] object = new byte[members.length + 2];
        object[0] = '{';
        System.arraycopy(members, 0, object, 1, members.length);
        object[members.length + 1] = '}';
        try (JsonParser json = Json.parser(object)) {
            json.nextToken();
            return read(json);
        } catch (IOException | IllegalArgumentException unreadable) {
            return null;
        }
    }

    /** Reads only up to the zone, in the order of {@code InstanceWriter}. Decoding all would cost a third of a cancel. */
    private static @Nullable InstanceAddress read(JsonParser json) throws IOException {
        String hostName = "";
        String ipAddr = "";
        String amazonZone = "";
        int port = -1;
        for (String field = Json.firstField(json); field != null; field = Json.nextField(json)) {
            switch (field) {
                case "hostName" -> hostName = json.getText();
                case "ipAddr" -> ipAddr = json.getText();
                case "port", "securePort" -> port = port < 0 ? enabledPort(json) : port;
                case "dataCenterInfo" -> amazonZone = amazonZone(json);
                case "metadata" -> {
                    String zone = find(json, Destination.ZONE) ? json.getText().strip() : "";
                    return shortened(hostName, ipAddr, Math.max(0, port), zone.isEmpty() ? amazonZone : zone);
                }
                default -> {}
            }
        }
        return null;
    }

    /** Returns -1 for a disabled port. */
    private static int enabledPort(JsonParser json) throws IOException {
        int number = find(json, "$") ? json.getIntValue() : -1;
        boolean isEnabled = find(json, "@enabled") && json.getText().equals("true");
        json.nextToken();
        return isEnabled ? number : -1;
    }

    private static String amazonZone(JsonParser json) throws IOException {
        String zone = "";
        while (find(json, "metadata")) {
            while (find(json, "availability-zone")) {
                zone = json.getText().strip();
            }
        }
        return zone;
    }

    /** Moves to the value of a later field of the current object, or else to the object's end. */
    private static boolean find(JsonParser json, String name) throws IOException {
        String field = Json.firstField(json);
        while (field != null && !field.equals(name)) {
            field = Json.nextField(json);
        }
        return field != null;
    }

    public Placement placement() {
        return new Placement(hostName, ipAddr, zone);
    }

    /** Returns a text such as {@code 10.0.0.1:8080}. */
    public String ipAndPort() {
        return port == 0 ? ipAddr : HostAndPort.join(ipAddr, port);
    }

    /** Adds the host if it differs from the IP address: {@code 10.0.0.1:8080 on vm-7}. */
    public String describe() {
        Placement placement = placement();
        return ipAndPort() + (placement.host().equals(placement.ipAddr()) ? "" : " on " + placement.host());
    }

    int bytes() {
        return BYTES + Character.BYTES * (hostName.length() + ipAddr.length() + zone.length());
    }
}
