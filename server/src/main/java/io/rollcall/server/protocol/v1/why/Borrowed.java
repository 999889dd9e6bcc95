package io.rollcall.server.protocol.v1.why;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.RemoteReport;
import io.rollcall.server.protocol.v1.document.ClusterDocument;
import io.rollcall.server.protocol.v1.document.ListedInstance;
import io.rollcall.server.registry.compose.FailedOver;
import io.rollcall.server.registry.compose.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Explains in sentences that an application is served from a fallback or a remote. */
public final class Borrowed {
    private Borrowed() {}

    /** The namespace or remote that an instance comes from; empty for one that registered here. */
    public static Optional<String> origin(ListedInstance listed) {
        return Optional.ofNullable(listed.metadata().get(Origin.KEY)).map(Words::printable);
    }

    /** Finds the failover of an application, given by its stored name. */
    public static Optional<FailedOver> failover(String app, ClusterDocument cluster) {
        return cluster.failovers().stream()
                .filter(each ->
                        new Namespace(each.namespace()).stored(each.app()).equals(app))
                .findFirst();
    }

    /**
     * Says where an application is served from, why, and how old a remote's copy is. Empty if the namespace serves it.
     *
     * @param app the stored name
     * @param origin that of a listed instance
     */
    public static List<String> story(String app, Optional<String> origin, ClusterDocument cluster) {
        Optional<FailedOver> failover = failover(app, cluster);
        Optional<String> source = failover.map(FailedOver::origin).or(() -> origin);
        List<String> story = new ArrayList<>();
        source.filter(name -> !name.equals(Namespace.ofStored(app).name()))
                .ifPresent(name -> story.add("The application is served from " + name + ", because "
                        + failover.map(Borrowed::reason).orElse("it has no instance of its own") + "."));
        cluster.remotes().stream()
                .filter(remote -> source.equals(Optional.of(remote.name())))
                .forEach(remote -> story.add(age(remote)));
        return story;
    }

    /** Returns a clause such as "it has had no instance of its own that is up for 5 min". */
    public static String reason(FailedOver failover) {
        return "it has had no instance of its own that is up for "
                + Words.time(Duration.ofMillis(failover.sinceMillisAgo()))
                + (failover.ownInstances() == 0 ? "" : " (" + failover.ownInstances() + " registered)");
    }

    private static String age(RemoteReport remote) {
        Long read = remote.readMillisAgo();
        return "Remote " + remote.name()
                + (read == null ? " has not been read" : " was read " + Words.time(Duration.ofMillis(read)) + " ago")
                + (remote.failure() == null ? "" : ", and cannot be read now: " + Words.printable(remote.failure()))
                + ".";
    }
}
