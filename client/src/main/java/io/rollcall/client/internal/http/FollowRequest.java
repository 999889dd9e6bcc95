package io.rollcall.client.internal.http;

import io.rollcall.client.internal.directory.Extent;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.wire.EurekaJson;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Asks a node for an {@link Interest}, or selects it from the full list of another server. */
public final class FollowRequest {
    /** In characters. Servers and proxies accept a request head of 8 KB, which also has the token and the headers. */
    private static final int LONGEST_NAMES = 4_000;

    private static final int LONGEST_PATH = 6_500;

    private FollowRequest() {}

    /** Whether all names of {@code part} fit into one request. */
    public static boolean fits(Extent part) {
        Interest interest = part.interest();
        return interest != null
                && interest.names().size() <= Interest.MOST_NAMES
                && names(interest).length() <= LONGEST_NAMES;
    }

    private static String names(Interest interest) {
        return interest.names().stream().map(HttpTransport::encode).collect(Collectors.joining(","));
    }

    /** Leaves out a token that does not fit. The node then sends a snapshot. */
    static String path(Interest interest, @Nullable String since) {
        String path = "api/v1/watch/applications?all-names=" + interest.allNames()
                + (interest.names().isEmpty() ? "" : "&names=" + names(interest));
        return since == null || path.length() + since.length() > LONGEST_PATH
                ? path
                : path + "&since=" + HttpTransport.encode(since);
    }

    static RegistryReply.Selected select(InputStream fullList, Interest interest) {
        AtomicInteger size = new AtomicInteger();
        Set<String> names = new HashSet<>();
        Applications wanted = EurekaJson.readSome(fullList, instance -> {
            size.incrementAndGet();
            if (interest.allNames() && instance.status() == InstanceStatus.UP) {
                names.add(instance.app());
            }
            return interest.includes(instance);
        });
        return new RegistryReply.Selected(
                wanted.instances().toList(), new WatchSignal.Overview(size.get(), true, List.copyOf(names), List.of()));
    }
}
