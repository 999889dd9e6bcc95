package io.rollcall.server.diagnosis.callers;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rollcall.server.api.CallersDocument.Client;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The callers of one application at one node. It travels between nodes as JSON, so later releases may only add fields.
 *
 * @param wholeList by protocol, one text for each reader of the whole list, so that a reader at two nodes counts once
 * @param forgets whether the node had no room for a read
 * @param cut whether it has more than {@link #MOST} callers
 * @param started whether it has started so recently that it lacks earlier reads
 */
record NodeCallers(
        List<Client> callers,
        Map<String, List<String>> wholeList,
        boolean forgets,
        boolean cut,
        boolean started,
        @JsonProperty(required = true) Dependencies dependencies) {
    static final int MOST = 2_000;

    /** @param cut whether one of the lists has reached its limit */
    record Dependencies(List<InstanceCounts.AtNode> calledBy, List<InstanceCounts.AtNode> calls, boolean cut) {}

    /** Equal for clients that share a row. */
    static List<@Nullable String> key(Client client) {
        return Arrays.asList(
                client.namespace(), client.address(), client.identity(), client.protocol(), client.application());
    }

    static Client merged(Client one, Client other) {
        Long first = one.readSecondsAgo();
        Long second = other.readSecondsAgo();
        return new Client(
                one.address(),
                one.identity(),
                one.protocol(),
                one.namespace(),
                first == null || second == null ? null : Long.valueOf(Math.min(first, second)),
                Stream.concat(one.nodes().stream(), other.nodes().stream())
                        .distinct()
                        .sorted()
                        .toList(),
                one.application());
    }
}
