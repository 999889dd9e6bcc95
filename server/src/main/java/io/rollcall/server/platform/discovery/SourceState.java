package io.rollcall.server.platform.discovery;

import io.rollcall.replication.peer.PeerAddress;
import java.util.List;
import java.util.Optional;

/** A source with its last good answer, sorted, and the failure of its last look-up, if it failed. */
public record SourceState(String entry, List<PeerAddress> peers, Optional<String> failure) {
    public SourceState {
        peers = List.copyOf(peers);
    }
}
