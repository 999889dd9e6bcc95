package io.rollcall.server.diagnosis.why;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.cluster.RemoteReport;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.compose.FailedOver;
import io.rollcall.server.registry.compose.Origin;
import io.rollcall.server.registry.compose.Ranking;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains in sentences that an application is served from a fallback or a remote. */
public final class Borrowed {
    private Borrowed() {}

    /** The namespace or remote that an instance comes from; empty for one that registered here. */
    public static Optional<String> origin(ListedInstance listed) {
        return Origin.of(listed.metadata()).map(Words::printable);
    }

    /** Finds the failover of an application, given by its stored name. */
    public static Optional<FailedOver> failover(String app, ClusterDocument cluster) {
        return cluster.failovers().stream()
                .filter(each ->
                        new Namespace(each.namespace()).stored(each.app()).equals(app))
                .findFirst();
    }

    /**
     * Says where an application is served from, why, and how old a remote's copy is. Empty without fallbacks and remotes.
     *
     * @param app the stored name
     * @param origin that of a listed instance
     * @param ranking empty without fallbacks
     */
    public static List<String> story(
            String app, Optional<String> origin, Optional<Ranking> ranking, ClusterDocument cluster) {
        Optional<FailedOver> failover = failover(app, cluster);
        Optional<String> source = failover.map(FailedOver::origin).or(() -> origin);
        List<String> story = new ArrayList<>();
        Map<String, Integer> joined = ranking.map(Ranking::joined).orElse(Map.of());
        if (!joined.isEmpty()) {
            story.add("Callers get joined instances: " + counts(joined) + ".");
        }
        source.filter(name -> (joined.isEmpty() || failover.isPresent())
                        && !name.equals(Namespace.ofStored(app).name()))
                .ifPresent(name -> story.add("The application is served from " + name + ", because "
                        + failover.map(Borrowed::reason).orElse("it has no instance of its own") + "."));
        ranking.ifPresent(known -> story.addAll(story(known)));
        boolean lacksInstances = ranking.filter(
                        known -> !known.excepted() && known.rank().equals("NONE"))
                .isPresent();
        cluster.remotes().stream()
                .filter(remote -> joined.containsKey(remote.name())
                        || source.equals(Optional.of(remote.name()))
                        || (lacksInstances && remote.failure() != null))
                .forEach(remote -> story.add(age(remote)));
        return story;
    }

    /** Returns a text such as "2 from west, 1 from north". */
    public static String counts(Map<String, Integer> bySource) {
        return bySource.entrySet().stream()
                .map(each -> each.getValue() + " from " + Words.printable(each.getKey()))
                .collect(Collectors.joining(", "));
    }

    private static List<String> story(Ranking ranking) {
        if (ranking.excepted()) {
            return List.of("The setting 'fallback-except' matches the application, so it never falls back.");
        }
        List<String> story = new ArrayList<>(List.of(rank(ranking)));
        if (ranking.persistentExcepted()) {
            story.add(
                    "The setting 'fallback-except-persistent' applies: no persistent entry comes from a fallback, and an application"
                            + " with an own one does not fail over.");
        }
        if (ranking.held() > 0) {
            story.add("Own instances that do not count as up, because they are held: " + ranking.held() + ".");
        }
        if (ranking.drainedHere() > 0) {
            story.add("Instances of a fallback that are left out, because their address and port is drained here: "
                    + ranking.drainedHere() + ".");
        }
        if (ranking.servedHere() > 0) {
            story.add(
                    "Instances of a fallback that are left out, because an own instance serves their name or virtual address: "
                            + ranking.servedHere() + ".");
        }
        return Collections.unmodifiableList(story);
    }

    private static String rank(Ranking ranking) {
        return switch (ranking.rank()) {
            case "OWN" ->
                "Callers get rank 1 of 4: " + (ranking.joined().isEmpty() ? "own" : "own or joined")
                        + " instances, of which one is up and not held.";
            case "CURRENT_FALLBACK" -> "Callers get rank 2 of 4: a fallback that is current.";
            case "OWN_HELD" ->
                "Callers get rank 3 of 4: own instances that are held. No current fallback offers one that is up.";
            case "STALE_FALLBACK" ->
                "Callers get rank 4 of 4: a fallback that cannot be read, or that has only held instances or outdated pods.";
            case "NONE" -> "Neither this namespace nor a fallback offers an instance that is up.";
            default -> "Callers get the rank " + Words.printable(ranking.rank()) + ".";
        };
    }

    /** Returns a clause such as "it has had no instance of its own that is up for 5 min". */
    public static String reason(FailedOver failover) {
        return "it has had no instance of its own that is up for "
                + Words.time(Duration.ofMillis(failover.sinceMillisAgo()))
                + (failover.ownInstances() == 0 ? "" : " (" + failover.ownInstances() + " registered)");
    }

    private static String age(RemoteReport remote) {
        Long read = remote.readMillisAgo();
        return Words.ended("Remote " + remote.name()
                + (read == null ? " has not been read" : " was read " + Words.time(Duration.ofMillis(read)) + " ago")
                + (remote.failure() == null ? "" : ", and cannot be read now: " + Words.printable(remote.failure())));
    }
}
