package io.rollcall.client;

import io.rollcall.client.internal.directory.Extent;
import io.rollcall.client.internal.servers.NameLoader;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import org.jspecify.annotations.Nullable;

/** Gives the {@link NameLoader} the names that look-ups wait for, and caches its replies. Confined to the loop. */
record MissingNames(Demand demand, RegistryCache cache, Poller poller) implements NameLoader.Names {

    @Override
    public @Nullable Interest missing() {
        return demand.missing();
    }

    @Override
    public boolean load(Interest asked, RegistryReply reply) {
        Directory listed = cache.directoryOf(reply);
        // Reject an answer that lacks a name if the server's registry is suspiciously small. That server may have just
        // started, and another server may know the missing instances.
        if (listed == null
                || (cache.isDoubtful(listed.registrySize())
                        && !asked.names().stream().allMatch(listed::serves))) {
            return false;
        }
        cache.add(listed, new Extent(asked));
        demand.loaded(cache.extent());
        return true;
    }

    @Override
    public boolean isPolling() {
        return poller.isPolling();
    }
}
