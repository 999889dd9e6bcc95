package io.rollcall.server.registry;

import io.rollcall.server.platform.access.Identity;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of a caller: the address of its connection, and its Authorization header.
 *
 * @param identity the name and role that the access file gives it; null without access file, or if it has no line there
 */
public record Caller(@Nullable InetAddress address, @Nullable String authorization, @Nullable Identity identity) {
    @Override
    public String toString() {
        return "caller at " + address;
    }
}
