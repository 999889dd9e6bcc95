package io.rollcall.raft.group;

import io.rollcall.raft.agreement.Fingerprint;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.transport.MemberAnswers;
import io.rollcall.raft.transport.RaftPeers;
import io.rollcall.raft.transport.link.Reception.Refusal;
import io.rollcall.raft.transport.link.RefusedGreetingException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;

/**
 * Asks a node whether it can become a member. The engine would add any process that answers, and count it for the
 * majority. A log is allowed only if it comes from this group, as that of a removed member does.
 */
record NewMemberCheck(Engine engine, Member member) {
    /** A follower that has heard its leader within this time belongs to a running group. */
    private static final long LED_MILLIS = 2_000;

    /** Why the node must not be added; empty if it may. Blocks for some seconds at most. */
    Optional<String> refusal() {
        RaftPeerId id = RaftPeerId.valueOf(member.id());
        engine.rpc().addRaftPeers(List.of(RaftPeers.of(member)));
        try {
            return engine.client().groupInfo(id).flatMap(info -> refusal(id, info));
        } catch (GroupMismatchException another) {
            return Optional.of(member.id() + " belongs to a group of another name: set raft.cluster as at the members,"
                    + " and start it without its old data");
        } catch (RefusedGreetingException refused) {
            Refusal refusal = refused.refusal();
            return Optional.of(
                    refusal.member().equals(member.id()) ? ownLog(refusal.reason()) : otherName(refusal.member()));
        } catch (IOException | RuntimeException failed) {
            return Optional.of(
                    "the new member does not respond at " + member.address() + " (" + GroupSurvey.reason(failed)
                            + "); check that it runs, and that this is its address in raft.members");
        }
    }

    private Optional<String> refusal(RaftPeerId id, GroupInfoReply info) {
        String name = info.getRoleInfoProto().getSelf().getId().toStringUtf8();
        if (!name.equals(member.id())) {
            return Optional.of(otherName(name));
        }
        if (!GroupSurvey.hasLog(info)) {
            return Optional.empty();
        }
        if (info.getRoleInfoProto().getRole() == RaftPeerRole.LEADER) {
            return Optional.of(ownLog("it leads another group"));
        }
        return hasOnlyOurWrites(id) || seemsRemoved(info)
                ? Optional.empty()
                : Optional.of(ownLog("it belongs to another group"));
    }

    private boolean hasOnlyOurWrites(RaftPeerId id) {
        try {
            Fingerprint theirs = MemberAnswers.await(engine.client().fingerprint(id), RaftSettings.TIME_LIMIT);
            return engine.machine().comparisons().own().table().hasLastBatchOf(theirs.table());
        } catch (IOException noFingerprint) {
            return false;
        }
    }

    /** For a node whose fingerprint proves nothing, as without a write: it knows one of our members, and has no leader. */
    private boolean seemsRemoved(GroupInfoReply info) {
        List<RaftPeer> theirs = List.copyOf(info.getGroup().getPeers());
        ServerRpcProto leader = info.getRoleInfoProto().getFollowerInfo().getLeaderInfo();
        boolean isLed = RaftPeers.find(theirs, member.id()).isPresent()
                && !leader.getId().getId().isEmpty()
                && leader.getLastRpcElapsedTimeMs() < LED_MILLIS;
        return !isLed
                && RaftPeers.ids(theirs).stream()
                        .anyMatch(RaftPeers.ids(engine.group().members())::contains);
    }

    private String otherName(String found) {
        return "the member at " + member.address() + " is " + found + ", not " + member.id()
                + ". One node must not count twice: check the name and the address";
    }

    /** An HTTP answer cuts a reason after 300 characters. */
    private String ownLog(String evidence) {
        return member.id() + " has a log of its own (" + evidence
                + "). Run 'rollcall snapshot save --stale FILE' there,"
                + " restart it without its directory in data-dir, add it again, and restore the file";
    }
}
