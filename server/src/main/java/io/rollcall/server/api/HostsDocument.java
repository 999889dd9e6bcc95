package io.rollcall.server.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The hosts of a namespace. Those with the most instances that are not living come first.
 *
 * @param total the number of hosts, including those that do not fit into the list
 */
public record HostsDocument(int total, List<Host> hosts) {

    /**
     * One host.
     *
     * @param zone null unless all instances have the same one
     * @param up the living instances
     */
    public record Host(String name, @Nullable String zone, int instances, int up, int drained) {}
}
