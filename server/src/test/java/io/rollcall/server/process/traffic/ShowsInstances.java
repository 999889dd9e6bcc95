package io.rollcall.server.process.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A server that clients register with, and whose list of instances a {@link Watch} checks. */
public interface ShowsInstances extends HttpTarget {
    /** The time-out of requests. It exceeds the response time of any server that runs. */
    Duration PATIENCE = Duration.ofSeconds(30);

    /** Returns the server at a URL or service URL. */
    static ShowsInstances at(String url) {
        return new Site(url.replace("/eureka/", ""));
    }

    /**
     * Returns the number of the current period in which clients can use this server. A period begins when the test has
     * waited for the server, and ends when the test stops it. 0 between two periods, or if they are unknown.
     */
    default int turn() {
        return 0;
    }

    /** Whether clients can rely on its list. */
    default boolean isReady() {
        return status("GET", "/health/ready", "") == 200;
    }

    /** Sends a request and returns the status; 0 if there was no answer. */
    default int status(String method, String path, String body) {
        return trySend(method, path, body, PATIENCE).status();
    }

    /** Repeats a read until the server answers it with this status. */
    default void awaitStatus(int status, String path) {
        Eventually.until(status + " for " + path, () -> status("GET", path, "") == status);
    }

    /** Returns the JSON that the server answers; a missing node if it answers nothing or with an error. */
    default JsonNode read(String path) {
        HttpAnswer answer = trySend("GET", path, "", PATIENCE);
        return answer.isGood() ? answer.json() : MissingNode.getInstance();
    }

    /** Returns the ids of all listed instances; empty if the server does not answer reads now. */
    default Optional<Set<String>> instances() {
        JsonNode list = read("/eureka/apps");
        return list.isMissingNode()
                ? Optional.empty()
                : Optional.of(new TreeSet<>(list.findValuesAsText("instanceId")));
    }

    default boolean shows(String id) {
        return instances().orElse(Set.of()).contains(id);
    }

    /** Waits until the server lists at least these instances. */
    default void awaitListed(Set<String> ids) {
        Eventually.asserted(
                () -> assertThat(instances().orElse(Set.of())).as("at %s", this).containsAll(ids));
    }

    /** Returns an instance as the server shows it; a missing node if it does not. */
    default JsonNode instance(FleetInstance instance) {
        return read(instance.path()).path("instance");
    }

    /** Returns the report about the cluster; only Rollcall nodes have one. */
    default JsonNode cluster() {
        return read("/api/v1/cluster");
    }

    /** A server that is known only by its address. */
    record Site(String url) implements ShowsInstances {}
}
