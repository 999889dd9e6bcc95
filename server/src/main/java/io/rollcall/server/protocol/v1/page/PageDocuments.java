package io.rollcall.server.protocol.v1.page;

import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.api.ProtectionDocument;
import io.rollcall.server.diagnosis.why.PastEvent;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.registry.history.ReplicaHistory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The documents that the page reads. They change with the page, so they are not part of the API. */
final class PageDocuments {
    private PageDocuments() {}

    /**
     * What the page knows of a namespace beside its instances.
     *
     * @param commit null, like its date, if the build does not know it
     * @param lost the instances that have failed in the last hour, or that a limit has refused
     * @param checkProblems entries whose health check cannot run
     * @param remembered instances from before a restart whose clients have not returned
     * @param held listed instances that any node keeps beyond their lease
     */
    record PageState(
            String node,
            String version,
            @Nullable String commit,
            @Nullable String commitDate,
            String now,
            boolean demo,
            List<Happening> lost,
            List<CheckProblem> checkProblems,
            List<Name> remembered,
            List<Name> held) {}

    record Name(String app, String id) {}

    record CheckProblem(String app, String id, String why) {}

    /** The problems and notes of this node. Those about held instances are in {@link Summaries}. */
    record Findings(List<Finding> node, List<Finding> raft) {}

    /** @param troubled the namespaces with an application that is not healthy */
    record Namespaces(List<String> troubled) {}

    /** @param isCut whether instances were left out because the list has reached its limit */
    record UnlistedInstances(List<Unlisted> instances, boolean isCut) {}

    /**
     * An instance that is lost, or that a fallback replaces.
     *
     * @param zone empty for none
     * @param status null if it is lost
     * @param says why callers do not get it, as the end of a sentence about the instance
     */
    record Unlisted(
            String app,
            String id,
            String host,
            String zone,
            String address,
            @Nullable String status,
            @Nullable String override,
            @Nullable String at,
            String says) {}

    /** @param places where the caller finds what it has looked for in vain */
    record Elsewhere(List<Place> places) {}

    /** An application in another namespace or Nacos group, with the number of its matching instances. */
    record Place(String namespace, String app, int instances) {}

    /** An event with its instance; see {@code PastEvent}. */
    record Happening(
            String app,
            String id,
            String at,
            String event,
            String says,
            @Nullable String by,
            String node,
            int times,
            @Nullable String address,
            @Nullable String host,
            String kind) {
        /** Returns the group of the page's filter. */
        static String kindOf(String event, String says) {
            return switch (event) {
                case "REGISTERED", "SHOWN", "RELEASED" -> "came";
                case "CANCELLED", "EXPIRED", "ORPHANED", "DROPPED", "HIDDEN", "REFUSED", "ADDRESS_REFUSED" -> "went";
                case "HELD", "SKIPPED", "CRASHED" -> "went";
                default -> says.equals(ReplicaHistory.FAILED_CHECK) ? "went" : "changed";
            };
        }

        static Happening of(String app, PastEvent past) {
            return new Happening(
                    app,
                    past.id(),
                    past.at().toString(),
                    past.event(),
                    past.says(),
                    past.by().orElse(null),
                    past.node(),
                    past.times(),
                    past.address(),
                    past.host(),
                    kindOf(past.event(), past.says()));
        }
    }

    /** @param changes newest first */
    record Happenings(List<Happening> changes) {}

    /**
     * The states of all nodes.
     *
     * @param nodes those that answered, this one first
     * @param holds what {@link HoldRules} says about them
     */
    record Summaries(List<Summary> nodes, List<Finding> holds) {}

    /**
     * The state of one node.
     *
     * @param links the state of its link to each peer, by name
     * @param outage describes the outage that a demo stages there
     */
    record Summary(
            String node,
            Map<String, String> links,
            List<Hold> holds,
            @Nullable String outage) {}

    /**
     * Instances that a node lists although they do not renew.
     *
     * @param silentNode their home; null if self-preservation holds the node's own instances
     * @param held the first ones of {@code count}
     */
    record Hold(
            @Nullable String silentNode,
            String since,
            @Nullable String until,
            String reason,
            int count,
            List<ProtectionDocument.Held> held) {}

    record Traffic(List<TrafficShare> instances) {}

    /**
     * @param share its part of the calls that go by weight, from 0 to 1
     * @param byOperator whether an operator has set the weight
     * @param weights of all instances of its application that are UP
     */
    record TrafficShare(String id, double weight, double share, boolean byOperator, Weights weights) {}

    /** Decides for which callers the shares hold. */
    enum Weights {
        /** For all callers. */
        EQUAL,
        /** Only for callers that use registered weights. */
        REGISTERED,
        /** Also for the starter, because an operator has set a weight. */
        SET
    }

    record Leases(List<LeaseFacts> leases) {}

    /**
     * The lease of an instance, and where it came from.
     *
     * @param home null for a persistent entry, and for an instance that is only remembered
     * @param renewedSecondsAgo null unless the home has answered, like {@code secondsLeft}
     * @param values what operators have set; without authors unless the asker may see them
     */
    record LeaseFacts(
            String id,
            @Nullable String home,
            @Nullable Long renewedSecondsAgo,
            @Nullable Long secondsLeft,
            String protocol,
            @Nullable String registeredBy,
            List<ListedInstance.SetValue> values) {
        /** Combines what two nodes know. */
        LeaseFacts with(LeaseFacts other) {
            LeaseFacts best = renewedSecondsAgo == null && other.renewedSecondsAgo != null ? other : this;
            String author = registeredBy == null ? other.registeredBy : registeredBy;
            return new LeaseFacts(
                    id, best.home, best.renewedSecondsAgo, best.secondsLeft, best.protocol, author, values);
        }
    }

    /**
     * What {@code rollcall why} says of an instance.
     *
     * @param events newest first
     * @param notAsked the names of the nodes that did not answer
     */
    record Story(
            String cause,
            String next,
            boolean doubtsAddress,
            List<String> address,
            InstanceDocument.@Nullable HealthCheck check,
            List<AtNode> nodes,
            List<Happening> events,
            List<String> notAsked) {}

    record AtNode(String node, boolean known, List<String> story) {}

    record Series(List<Point> samples) {}

    /**
     * The node at one moment.
     *
     * @param at milliseconds since the epoch
     * @param statuses the instances by the groups of the page: their status, unless nothing confirms that they are up
     * @param renewals per minute in the last 30 s, like {@code changes}
     * @param lagMillis the age of the oldest write that a peer has not acknowledged
     */
    record Point(long at, Map<String, Integer> statuses, long renewals, long changes, long lagMillis) {}

    record Token(String token) {}

    /** @param unconfirmed the nodes that may still accept the token */
    record LoggedOut(List<String> unconfirmed) {}
}
