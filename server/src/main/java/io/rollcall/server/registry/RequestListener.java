package io.rollcall.server.registry;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.network.ClientConnection;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** Learns of the requests that show that an instance lives. It runs in each renewal, on any thread, and must not block. */
public interface RequestListener {
    RequestListener NONE = new RequestListener() {};

    /** An accepted renewal. The connection is null if the client has not sent it directly. */
    default void renewed(InstanceKey key, @Nullable InetAddress source, @Nullable ClientConnection connection) {}

    /** An accepted registration with its {@code lastDirtyTimestamp}. */
    default void registered(
            InstanceKey key, long dirty, @Nullable InetAddress source, @Nullable ClientConnection connection) {}

    /** A message of an instance that sends no renewals. */
    default void heardClient() {}
}
