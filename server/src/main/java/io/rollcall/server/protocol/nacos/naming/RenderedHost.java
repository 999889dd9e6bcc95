package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Sha256;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * One element of {@code hosts}, rendered once for all queries. The name of the service is filled in later, because each
 * client gets its own spelling. It keeps no object of the view. Immutable.
 */
final class RenderedHost {
    /** Stands for the name of the service. No field before the metadata can contain it. */
    private static final char NAME = '/';

    /** The id in the registry. */
    final String id;

    /** The id by which Nacos clients know it: address, port and cluster. */
    final String address;

    final String cluster;
    final boolean isUp;
    final boolean isEnabled;
    final boolean isEphemeral;

    /** Equal for equal JSON. */
    final long digest;

    private final long contentHash;
    private final InstanceStatus status;
    private final boolean isDrained;
    private final byte[] json;

    /** Positions in {@link #json}. */
    private final int firstName;

    private final int secondName;

    RenderedHost(LiveInstance from, NacosInstance mapped) {
        id = from.key().id();
        address = mapped.id().equals(id) ? id : mapped.id();
        cluster = mapped.cluster();
        isUp = mapped.healthy();
        isEnabled = mapped.enabled();
        contentHash = from.encoded().contentHash();
        status = from.status();
        isDrained = from.isDrained();
        isEphemeral = mapped.ephemeral();
        json = NacosJson.object(out -> NacosJson.write(out, String.valueOf(NAME), mapped));
        digest = ByteBuffer.wrap(Sha256.newDigest().digest(json)).getLong();
        firstName = find(0);
        secondName = find(firstName + 1);
    }

    private RenderedHost(RenderedHost healthy) {
        id = healthy.id;
        address = healthy.address;
        cluster = healthy.cluster;
        isUp = false;
        isEnabled = healthy.isEnabled;
        contentHash = healthy.contentHash;
        status = healthy.status;
        isDrained = healthy.isDrained;
        isEphemeral = healthy.isEphemeral;
        json = new String(healthy.json, StandardCharsets.UTF_8)
                .replaceFirst("\"healthy\":true", "\"healthy\":false")
                .getBytes(StandardCharsets.UTF_8);
        digest = ~healthy.digest;
        firstName = find(0);
        secondName = find(firstName + 1);
    }

    /** Returns this host with {@code healthy=false}, for listeners that ignore {@code enabled}. */
    RenderedHost unhealthy() {
        return isUp ? new RenderedHost(this) : this;
    }

    private int find(int from) {
        int at = from;
        while (json[at] != NAME) {
            at++;
        }
        return at;
    }

    /** Whether an instance with this id would be rendered as this one. */
    boolean isOf(LiveInstance instance) {
        return contentHash == instance.encoded().contentHash()
                && status == instance.status()
                && isDrained == instance.isDrained()
                && isEphemeral != instance.kind().isPersistent();
    }

    /** The approximate heap of this object. */
    long bytes() {
        return 250L + json.length + 2L * (id.length() + address.length() + cluster.length());
    }

    /** The number of bytes that {@link #write} writes. */
    int length(byte[] name) {
        return json.length + 2 * (name.length - 1);
    }

    /** @param name {@code GROUP@@name}, escaped for JSON */
    void write(ByteBuffer out, byte[] name) {
        out.put(json, 0, firstName)
                .put(name)
                .put(json, firstName + 1, secondName - firstName - 1)
                .put(name)
                .put(json, secondName + 1, json.length - secondName - 1);
    }
}
