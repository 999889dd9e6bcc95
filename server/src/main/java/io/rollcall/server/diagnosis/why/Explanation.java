package io.rollcall.server.diagnosis.why;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.api.HistoryDocument;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that {@code why} and the page conclude about one instance.
 *
 * @param address sentences about its address; none if no node lists it
 * @param past what any node remembers
 */
public record Explanation(Diagnosis diagnosis, boolean doubtsAddress, List<String> address, List<PastEvent> past) {
    /**
     * Draws the conclusions from what the nodes know.
     *
     * @param key with the namespace
     * @param nodes at least one
     * @param others what further nodes remember
     */
    public static Explanation of(InstanceKey key, List<NodeFindings> nodes, List<HistoryDocument> others, Instant now) {
        List<HistoryDocument> histories = Stream.concat(
                        nodes.stream().flatMap(node -> Stream.ofNullable(node.history())), others.stream())
                .toList();
        List<PastEvent> past = PastEvent.merged(histories.stream());
        Diagnosis status = Diagnosis.of(key, nodes, past, now);
        Optional<AddressStory> address = AddressStory.of(nodes, histories, now);
        boolean isUp = nodes.stream()
                .allMatch(node -> node.facts().filter(InstanceFacts::getsCalls).isPresent());
        Optional<Diagnosis> doubt = isUp ? address.flatMap(AddressStory::doubt) : Optional.empty();
        Diagnosis diagnosis = doubt.map(status::withDoubt).orElse(status);
        return new Explanation(
                diagnosis,
                doubt.isPresent(),
                address.map(story -> story.lines(diagnosis)).orElse(List.of()),
                past);
    }
}
