package io.rollcall.server.platform.http.route;

import io.rollcall.replication.wire.WireLimits;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import java.util.Objects;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** The largest body that a route accepts. */
public enum BodyLimit {
    NONE,
    /** One instance: {@link Keys#LIMIT_DOCUMENT}. */
    DOCUMENT,
    /** Many instances: {@link Keys#LIMIT_BATCH}. */
    BATCH,
    /** A message of another node. No setting lowers it: the message has instances that the other node has accepted. */
    PEER;

    /** The largest statement, after other records and their names. */
    private static final int PEER_BYTES = 2 * WireLimits.STATEMENT_BYTES;

    public static int bytes(Request request) {
        return Objects.requireNonNull(RouteTable.kept(request.getRequest())).mostBodyBytes();
    }

    /** The setting with the limit in KiB; null if no body is accepted. */
    @Nullable
    Key<Integer> key() {
        return switch (this) {
            case NONE -> null;
            case DOCUMENT -> Keys.LIMIT_DOCUMENT;
            case BATCH, PEER -> Keys.LIMIT_BATCH;
        };
    }

    public int bytes(Config config) {
        Key<Integer> key = key();
        int configured = key == null ? 0 : config.get(key) * 1_024;
        return this == PEER ? Math.max(configured, PEER_BYTES) : configured;
    }
}
