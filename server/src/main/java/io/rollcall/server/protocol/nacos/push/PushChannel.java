package io.rollcall.server.protocol.nacos.push;

import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.protocol.nacos.naming.ServiceListing;
import io.rollcall.server.protocol.nacos.naming.ServiceQuery;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** The network path to one subscriber. No method blocks. */
public interface PushChannel {
    InetAddress address();

    /** Returns the client's identity, or null for an anonymous client. */
    @Nullable
    Identity identity();

    /** False while earlier messages wait for the network. */
    boolean isReady();

    /** Sends a listing, or throws if the budget refuses its copy. The client repeats {@code id} in its acknowledgement. */
    void push(long id, ServiceQuery query, ServiceListing listing);

    /** The client has acknowledged nothing for {@code limits.watcher-lag}, and has lost its subscriptions. */
    void disconnect();
}
