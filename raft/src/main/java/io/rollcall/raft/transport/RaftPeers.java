package io.rollcall.raft.transport;

import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.RaftSettings;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;

/** Converts between members and the engine's peers, and finds peers by their id. */
public final class RaftPeers {
    private RaftPeers() {}

    public static RaftPeer of(Member member) {
        return RaftPeer.newBuilder()
                .setId(member.id())
                .setAddress(member.address())
                .build();
    }

    /** The members in the settings. A node without other members is a peer without an address. */
    public static List<RaftPeer> of(RaftSettings settings) {
        return settings.members().isEmpty()
                ? List.of(RaftPeer.newBuilder().setId(settings.self()).build())
                : settings.members().stream().map(RaftPeers::of).toList();
    }

    /** Throws IllegalArgumentException if the peer has no address: it is a node without other members. */
    public static Member member(RaftPeer peer) {
        if (!hasAddress(peer)) {
            throw new IllegalArgumentException(
                    peer.getId() + " runs alone, so no member can join it: give it raft.members first");
        }
        return Member.at(peer.getId().toString(), peer.getAddress());
    }

    public static boolean hasAddress(RaftPeer peer) {
        return peer.getAddress() != null && !peer.getAddress().isBlank();
    }

    public static Optional<RaftPeer> find(List<RaftPeer> peers, String id) {
        return peers.stream().filter(peer -> peer.getId().toString().equals(id)).findFirst();
    }

    public static List<RaftPeer> without(List<RaftPeer> peers, String id) {
        return peers.stream()
                .filter(peer -> !peer.getId().toString().equals(id))
                .toList();
    }

    public static List<String> ids(List<RaftPeer> peers) {
        return peers.stream().map(peer -> peer.getId().toString()).toList();
    }
}
