package io.rollcall.server.planted;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.RegistryCore;

/** Breaks the rules for how a protocol reads. */
final class BypassesTheReader {
    Object own(RegistryCore core) {
        return core.publisher().all();
    }

    Object remotes(RegistryCore core) {
        return core.views().remotes();
    }

    boolean isPersistent(LiveInstance instance) {
        return instance.lease().isPermanent();
    }
}
