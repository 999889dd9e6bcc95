package io.rollcall.server.protocol.nacos.naming;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The answer to a {@link ServiceQuery}. It refers to the rendered hosts of its service, so its length and digest are known
 * before anything is copied. Immutable. Callers keep it only until they have its document.
 *
 * @param refTime milliseconds since the epoch. A client tells its listeners nothing of a listing that is older than its
 *     last one
 */
public record ServiceListing(ServiceQuery query, Content content, long refTime, HeapBudget budget) {
    private static final long ODD_MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;

    /** The most that the fields beside the hosts take, without the texts of the query. */
    private static final int FRAME_BYTES = 200;

    /** @param uncachedBytes the heap of the service's hosts if no cache counts it */
    record Content(Collection<RenderedHost> hosts, long uncachedBytes) {}

    /** The same content with another {@link #refTime}. */
    public ServiceListing at(long millis) {
        return new ServiceListing(query, content, millis, budget);
    }

    /** Equal for equal answers to one query, whatever their time. */
    public long digest() {
        long digest = 0;
        for (RenderedHost host : content.hosts()) {
            digest = Long.rotateLeft(digest + host.digest, 31) * ODD_MULTIPLIER;
        }
        return digest;
    }

    /** The number of hosts. */
    public int count() {
        return content.hosts().size();
    }

    public ServiceListing whereHealthyIs(boolean healthy) {
        return with(
                content.hosts().stream().filter(host -> host.isUp == healthy).toList());
    }

    public ServiceListing whereEnabledIs(boolean enabled) {
        return with(content.hosts().stream()
                .filter(host -> host.isEnabled == enabled)
                .toList());
    }

    public ServiceListing page(PageRange range) {
        return with(range.of(content.hosts()));
    }

    private ServiceListing with(List<RenderedHost> hosts) {
        return new ServiceListing(query, new Content(hosts, content.uncachedBytes()), refTime, budget);
    }

    /** The approximate length of the document in bytes. */
    public long length() {
        byte[] name = name();
        return FRAME_BYTES + name.length + query.clusters().length() + hostsLength(name);
    }

    private long hostsLength(byte[] name) {
        long length = Math.max(0, content.hosts().size() - 1);
        for (RenderedHost host : content.hosts()) {
            length += host.length(name);
        }
        return length;
    }

    private byte[] name() {
        return JsonStringEncoder.getInstance()
                .quoteAsUTF8(query.service().name().grouped());
    }

    /**
     * Returns the document.
     *
     * @param cacheMillis how often HTTP clients poll
     * @throws NoRoomException if the budget refuses the copy
     */
    public byte[] document(int cacheMillis) {
        return document(cacheMillis, length -> new byte[0], new byte[0]);
    }

    /** The same within a message, in one array. {@code before} gets the length of the document. */
    public byte[] document(int cacheMillis, IntFunction<byte[]> before, byte[] after) {
        byte[] tail = ("],\"cacheMillis\":" + cacheMillis + ",\"lastRefTime\":" + refTime + "}").getBytes(UTF_8);
        return render(head(), tail, before, after);
    }

    /** Only the list of hosts, between two texts. */
    public byte[] hosts(String before, String after) {
        return render(
                (before + "[").getBytes(UTF_8), ("]" + after).getBytes(UTF_8), length -> new byte[0], new byte[0]);
    }

    private byte[] render(byte[] head, byte[] tail, IntFunction<byte[]> before, byte[] after) {
        byte[] name = name();
        long length = head.length + hostsLength(name) + tail.length;
        try (Grant grant = new Grant(budget)) {
            grant.take(length + content.uncachedBytes());
            byte[] prefix = before.apply(Math.toIntExact(length));
            byte[] message = new byte[Math.toIntExact(prefix.length + length + after.length)];
            ByteBuffer out = ByteBuffer.wrap(message).put(prefix).put(head);
            for (RenderedHost host : content.hosts()) {
                if (out.position() > prefix.length + head.length) {
                    out.put((byte) ',');
                }
                host.write(out, name);
            }
            out.put(tail).put(after);
            return message;
        }
    }

    /** The document up to its first host. */
    private byte[] head() {
        ServiceName service = query.service().name();
        byte[] withoutHosts = NacosJson.object(json -> {
            json.writeStringField("name", query.groupInName() ? service.grouped() : service.name());
            json.writeStringField("groupName", service.group());
            json.writeStringField("clusters", query.clusters());
            json.writeStringField("checksum", "");
            json.writeBooleanField("allIPs", false);
            json.writeBooleanField("reachProtectionThreshold", false);
            json.writeBooleanField("valid", true);
            json.writeArrayFieldStart("hosts");
            json.writeEndArray();
        });
        return Arrays.copyOf(withoutHosts, withoutHosts.length - "]}".length());
    }
}
