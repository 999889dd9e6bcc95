package io.rollcall.raft.group;

import io.rollcall.client.tls.TlsFailure;
import io.rollcall.raft.disk.Failures;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.GroupState;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.transport.RaftPeers;
import io.rollcall.raft.transport.link.RefusedGreetingException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;

/**
 * What the other members say about the group.
 *
 * @param others number of the other members
 * @param leader the first one that leads; the members after it were not asked
 * @param followers ids of the others that have a log
 * @param empty ids of the members that run without a log, this one included
 * @param silent those that do not answer, each with the reason
 * @param elsewhere ids of the others that are in another group, whose {@code raft.cluster} differs
 * @param refusing the silent ones that refuse a connection from this member, each with its reason
 */
public record GroupSurvey(
        int others,
        Optional<Leader> leader,
        List<String> followers,
        List<String> empty,
        Map<String, String> silent,
        List<String> elsewhere,
        List<String> refusing) {
    public record Leader(RaftPeerId id, List<RaftPeer> members) {
        boolean leads(String member) {
            return RaftPeers.find(members, member).isPresent();
        }
    }

    /** Asks the other members one after the other, and blocks for up to two seconds for each that is silent. */
    public static GroupSurvey run(RaftSettings settings, Engine engine) {
        List<Member> others = others(settings, engine.group());
        List<String> followers = new ArrayList<>();
        List<String> empty = new ArrayList<>(engine.group().hasLog() ? List.of() : List.of(settings.self()));
        Map<String, String> silent = new LinkedHashMap<>();
        List<String> elsewhere = new ArrayList<>();
        List<String> refusing = new ArrayList<>();
        for (Member other : others) {
            RaftPeerId id = RaftPeerId.valueOf(other.id());
            try {
                GroupInfoReply info = engine.client()
                        .groupInfo(id)
                        .filter(GroupSurvey::hasLog)
                        .orElse(null);
                if (info != null && info.getRoleInfoProto().getRole() == RaftPeerRole.LEADER) {
                    Leader leader = new Leader(id, List.copyOf(info.getGroup().getPeers()));
                    return new GroupSurvey(
                            others.size(), Optional.of(leader), followers, empty, silent, elsewhere, refusing);
                }
                if (info == null) {
                    empty.add(other.id());
                } else {
                    followers.add(other.id());
                }
            } catch (GroupMismatchException another) {
                elsewhere.add(other.id());
            } catch (RefusedGreetingException refused) {
                silent.put(other.id(), String.valueOf(refused.getMessage()));
                refusing.add(other.id() + " (" + refused.getMessage() + ")");
            } catch (IOException | RuntimeException failed) {
                silent.put(other.id(), reason(failed));
            }
        }
        return new GroupSurvey(others.size(), Optional.empty(), followers, empty, silent, elsewhere, refusing);
    }

    /** Says in plain words why a request to another member failed. The engine passes on texts of its libraries. */
    public static String reason(Exception failed) {
        String message = String.valueOf(failed.getMessage());
        // A member opens its port before its log.
        if (message.contains("uninitialized")) {
            return "it is still starting";
        }
        Throwable cause = Failures.rootCause(failed);
        if (cause instanceof ConnectException) {
            return "cannot connect: does it run?";
        }
        if (cause instanceof SSLException) {
            return TlsFailure.explain(cause);
        }
        // The other sentences describe the state of the network library.
        return message.split("\\. |\n", 2)[0];
    }

    static boolean hasLog(GroupInfoReply info) {
        return info.getLogInfoProto().hasLastEntry() || info.getLogInfoProto().hasLastSnapshot();
    }

    /** The current members except this one; those of the settings while the current ones are unknown. */
    private static List<Member> others(RaftSettings settings, GroupState group) {
        return group.members().isEmpty()
                ? settings.others()
                : RaftPeers.without(group.membersAsConfigured(), settings.self()).stream()
                        .filter(RaftPeers::hasAddress)
                        .map(RaftPeers::member)
                        .toList();
    }

    Optional<Leader> leaderWithout(String member) {
        return leader.filter(found -> !found.leads(member));
    }

    /**
     * Why a group without a leader cannot be a new one; empty if it is new. A silent member may hold all acknowledged
     * entries, so a majority is not enough to begin a new group.
     */
    Optional<String> whyNotNew() {
        if (!followers.isEmpty()) {
            return Optional.of("there is a group with entries at " + followers + ", and it has no leader");
        }
        if (!elsewhere.isEmpty()) {
            return Optional.of(String.join(", ", elsewhere) + " belongs to a group of another name: set the same"
                    + " raft.cluster at all members");
        }
        List<String> reasons = new ArrayList<>();
        silent.forEach((id, why) -> reasons.add(id + " (" + why + ")"));
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the first start of a group needs all its members, and only " + (others + 1 - silent.size())
                                + " of " + (others + 1) + " can be reached: " + String.join(", ", reasons));
    }

    /**
     * Explains why this member has no leader; empty if a majority can elect one. The members that this member cannot
     * reach may still have a leader.
     */
    String whyNoLeader() {
        if (leader.isPresent()) {
            return "the leader, " + leader.get().id() + ", does not reach this member";
        }
        int all = others + 1;
        int majority = all / 2 + 1;
        if (!elsewhere.isEmpty()) {
            return "no leader is known: " + String.join(", ", elsewhere)
                    + " belongs to a group of another name now. If that group was recovered without this member, set"
                    + " raft.cluster as it is there, and start this node without its old data";
        }
        if (!refusing.isEmpty()) {
            return "no leader is known, and this member is rejected by " + String.join(", ", refusing);
        }
        String needed = "no leader is known: " + majority + " of " + all + " members have to run";
        String unanswered = sentence(silent.keySet(), "does not respond", "do not respond");
        int running = all - silent.size();
        if (running < majority) {
            return needed + ", and " + unanswered;
        }
        // A member without a log may have lost it, so the engine counts its vote only in a group without entries.
        boolean isNew = empty.size() == running;
        return isNew || running - empty.size() >= majority
                ? ""
                : needed + " with their data, but " + sentence(empty, "has none", "have none")
                        + (silent.isEmpty() ? "" : " and " + unanswered);
    }

    private static String sentence(Collection<String> members, String singular, String plural) {
        return members.stream().sorted().collect(Collectors.joining(", ")) + " "
                + (members.size() == 1 ? singular : plural);
    }
}
