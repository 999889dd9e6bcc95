package io.rollcall.server.registry.view;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An instance in parsed form, for protocols that do not send Eureka's documents. Parsed metadata can take twenty times
 * the heap of its JSON, so an endpoint keeps of large metadata only the entries that route traffic. Immutable.
 */
public final class Endpoint {

    /** The start of the names that the catalog shows as tags. */
    public static final String TRAEFIK_PREFIX = "traefik.";

    /** The start of the names whose values the catalog shows as tags. */
    public static final String TAG_PREFIX = "consul.tag.";

    /** The metadata that shows the mode to readers. It is {@code false} in each persistent entry. */
    public static final String MODE_MARK = "rollcall.ephemeral";

    private static final Set<String> ROUTING_NAMES = Set.of(Destination.ZONE, "nacos.cluster");

    /** The heap of the largest metadata that is kept whole. A Dubbo provider has about half of it. */
    private static final int MAX_KEPT_BYTES = 8_192;

    private final InstanceKey key;
    private final Destination destination;
    private final InstanceStatus status;
    private final boolean isDrained;
    private final Map<String, String> kept;
    private final boolean ephemeral;
    private final @Nullable String vips;
    /** Where the whole metadata is; null if {@link #kept} has all of it. */
    private final @Nullable EncodedInstance statement;

    private Endpoint(
            Instance from,
            InstanceStatus status,
            boolean isDrained,
            boolean ephemeral,
            @Nullable String vips,
            @Nullable EncodedInstance statement) {
        this.key = from.key();
        this.destination = Destination.of(from);
        this.status = status;
        this.isDrained = isDrained;
        this.kept = statement == null ? from.metadata() : routing(from.metadata());
        this.ephemeral = ephemeral;
        this.vips = vips;
        this.statement = statement;
    }

    public static Endpoint of(LiveInstance shown) {
        Instance instance = shown.encoded().instance();
        boolean isLarge = bytes(instance.metadata()) > MAX_KEPT_BYTES;
        return new Endpoint(
                instance,
                shown.status(),
                shown.isDrained(),
                !shown.kind().isPersistent(),
                shown.encoded().vips(),
                isLarge ? shown.encoded() : null);
    }

    /** An instance that is not in the registry. */
    public static Endpoint of(Instance instance, InstanceStatus status, boolean ephemeral) {
        return new Endpoint(instance, status, false, ephemeral, instance.vips().plain(), null);
    }

    private static Map<String, String> routing(Map<String, String> metadata) {
        Map<String, String> routing = new LinkedHashMap<>();
        metadata.forEach((name, value) -> {
            if (ROUTING_NAMES.contains(name) || name.startsWith(TRAEFIK_PREFIX) || name.startsWith(TAG_PREFIX)) {
                routing.put(name, value);
            }
        });
        return Collections.unmodifiableMap(routing);
    }

    /** The application's name in upper case, without the namespace. */
    public String application() {
        return Namespace.shown(key.app());
    }

    public String id() {
        return key.id();
    }

    /** Comma-separated virtual addresses; null if there are none. */
    public @Nullable String vips() {
        return vips;
    }

    public Destination destination() {
        return destination;
    }

    /** What the instance registered as its IP address; not validated. */
    public String address() {
        return destination.ipAddr();
    }

    public String hostName() {
        return destination.hostName();
    }

    public Port port() {
        return destination.plainPort();
    }

    public Port securePort() {
        return destination.securePort();
    }

    /** The effective status, including overrides and health checks. */
    public InstanceStatus status() {
        return status;
    }

    /** Also true for a drained instance that reports DOWN. */
    public boolean isOutOfService() {
        return isDrained || status == InstanceStatus.OUT_OF_SERVICE;
    }

    public boolean ephemeral() {
        return ephemeral;
    }

    /** All metadata. Each call parses large metadata again, and callers must keep it for only one instance at a time. */
    public Map<String, String> metadata() {
        return statement == null ? kept : statement.instance().metadata();
    }

    /** At least the registered zone, the Nacos cluster and the catalog's tags. This parses nothing. */
    public Map<String, String> routingMetadata() {
        return kept;
    }

    /** The approximate heap of this endpoint, with two bytes for each character. */
    long bytes() {
        int names = key.app().length()
                + key.id().length()
                + address().length()
                + hostName().length();
        return 500 + 2L * (names + destination.zone().length()) + bytes(kept);
    }

    private static long bytes(Map<String, String> metadata) {
        long bytes = 0;
        for (Map.Entry<String, String> pair : metadata.entrySet()) {
            bytes += 130 + 2L * (pair.getKey().length() + pair.getValue().length());
        }
        return bytes;
    }
}
