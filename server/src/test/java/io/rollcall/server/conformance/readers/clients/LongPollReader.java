package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A watcher that resumes with its token at any node. */
final class LongPollReader implements ListReader {
    private final LongPolls polls;
    private final Map<String, JsonNode> instances = new HashMap<>();
    private String token = "";

    LongPollReader(NodeChoice nodes, String namespace) {
        this.polls = new LongPolls(nodes, namespace);
    }

    @Override
    public List<Listing> read() {
        List<Listing> lists = polls.answer().flatMap(this::apply).stream().toList();
        polls.start("/api/v1/watch?apps=ORDERS&since=" + token);
        return lists;
    }

    private Optional<Listing> apply(LongPolls.Polled poll) {
        JsonNode document = poll.document();
        token = document.path("token").asText();
        if (document.path("snapshot").asBoolean()) {
            instances.clear();
            document.path("instances").forEach(this::put);
        } else if (!poll.hasNews()) {
            return Optional.empty();
        }
        for (JsonNode change : document.path("changes")) {
            if (change.has("instance")) {
                put(change.path("instance"));
            } else {
                instances.remove(change.path("id").asText());
            }
        }
        return Optional.of(new Listing(poll.node(), EurekaListReader.orders(instances.values())));
    }

    private void put(JsonNode instance) {
        instances.put(instance.path("instanceId").asText(), instance);
    }

    @Override
    public void disconnect() {
        polls.disconnect();
    }
}
