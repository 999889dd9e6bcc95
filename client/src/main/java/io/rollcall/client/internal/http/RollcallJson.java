package io.rollcall.client.internal.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.rollcall.client.Drained;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.client.model.internal.Standing;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.InstanceReader;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads the JSON of Rollcall's own API: the events of a watch and the result of a drain. Instances have the format of
 * Eureka. Unknown fields are skipped, so that newer servers can add some. Invalid instances are skipped and logged.
 * Every reader throws {@link MalformedDocumentException} for a document that it cannot read.
 */
final class RollcallJson {
    private static final long LONGEST_POLL_MILLIS = 1_000_000_000_000L;

    private RollcallJson() {}

    /** Reads the data of a {@code snapshot} event. */
    static WatchSignal.Snapshot readSnapshot(byte[] json, @Nullable String token) {
        return Json.readObject(json, parser -> {
            Boolean complete = null;
            List<RegisteredInstance> instances = new ArrayList<>();
            for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
                switch (field) {
                    case "complete" -> complete = flag(parser, field);
                    case "instances" -> readInstances(parser, instances);
                }
            }
            return new WatchSignal.Snapshot(instances, required(complete, "complete"), token);
        });
    }

    /** Reads the data of a {@code registry} event. */
    static WatchSignal.Overview readOverview(byte[] json) {
        return Json.readObject(json, RollcallJson::overview);
    }

    /** Reads the first answer to a long poll for some applications. */
    static RegistryReply.Selected readSelected(byte[] json) {
        return Json.readObject(json, parser -> {
            List<WatchSignal.Overview> overviews = new ArrayList<>();
            List<RegisteredInstance> instances = null;
            for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
                switch (field) {
                    case "registry" -> Json.eachObject(parser, () -> overviews.add(overview(parser)));
                    case "instances" -> {
                        instances = new ArrayList<>();
                        readInstances(parser, instances);
                    }
                }
            }
            return new RegistryReply.Selected(
                    required(instances, "instances"),
                    required(overviews.isEmpty() ? null : overviews.get(0), "registry"));
        });
    }

    private static WatchSignal.Overview overview(JsonParser parser) throws IOException {
        Integer size = null;
        boolean complete = false;
        List<String> appeared = List.of();
        List<String> vanished = List.of();
        for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
            complete |= field.equals("applications");
            switch (field) {
                case "size" -> size = (int) number(parser, field, Integer.MAX_VALUE);
                case "applications", "appeared" -> appeared = texts(parser, field);
                case "vanished" -> vanished = texts(parser, field);
            }
        }
        return new WatchSignal.Overview(required(size, "size"), complete, appeared, vanished);
    }

    private static List<String> texts(JsonParser parser, String field) throws IOException {
        List<String> texts = new ArrayList<>();
        boolean isList = parser.isExpectedStartArrayToken();
        while (isList && parser.nextToken() == JsonToken.VALUE_STRING) {
            texts.add(parser.getText());
        }
        if (parser.currentToken() != JsonToken.END_ARRAY) {
            throw new MalformedDocumentException(field + " is not a list of texts");
        }
        return texts;
    }

    /** Reads the data of a {@code changes} event. It is complete by default. */
    static WatchSignal.Changes readChanges(byte[] json, @Nullable String token) {
        return Json.readObject(json, parser -> {
            boolean complete = true;
            List<InstanceUpdate> updates = null;
            for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
                switch (field) {
                    case "complete" -> complete = flag(parser, field);
                    case "changes" -> {
                        List<InstanceUpdate> read = new ArrayList<>();
                        Json.eachObject(parser, () -> readChange(parser, read));
                        updates = read;
                    }
                }
            }
            return new WatchSignal.Changes(required(updates, "changes"), complete, token);
        });
    }

    private static void readChange(JsonParser parser, List<InstanceUpdate> updates) throws IOException {
        String action = "";
        String app = "";
        String id = "";
        boolean hasInstance = false;
        List<RegisteredInstance> instances = new ArrayList<>(1);
        for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
            switch (field) {
                case "action" -> action = Json.text(parser).toUpperCase(Locale.ROOT);
                case "app" -> app = Json.text(parser);
                case "id" -> id = Json.text(parser);
                case "instance" -> {
                    hasInstance = parser.currentToken().isStructStart();
                    readInstances(parser, instances);
                }
            }
        }
        boolean gone = action.equals("DELETED");
        if (!gone && !action.equals("ADDED") && !action.equals("MODIFIED")) {
            // An action of a newer server.
            return;
        }
        if (!hasInstance) {
            if (!gone || app.isBlank() || id.isBlank()) {
                throw new MalformedDocumentException("a change has neither an instance nor its names");
            }
            updates.add(new InstanceUpdate.Gone(new InstanceKey(app, id)));
        }
        // Empty if the instance is invalid.
        instances.forEach(
                shown -> updates.add(gone ? new InstanceUpdate.Gone(shown.key()) : new InstanceUpdate.Shown(shown)));
    }

    private static void readInstances(JsonParser parser, List<RegisteredInstance> into) throws IOException {
        Json.eachObject(parser, () -> InstanceReader.readInstance(parser, into, EurekaJson::logLeftOut));
    }

    /** Returns the first 200 characters of the reason in a {@code bye} event, or an empty text without a reason. */
    static String readWhy(byte[] json) {
        return Excerpt.of(Json.readObject(json, parser -> textField(parser, "why")), 200);
    }

    /**
     * Reads a {@code standing} event. An unknown value from a newer server counts as up to date, so that the client
     * does not leave that server.
     */
    static Standing readStanding(byte[] json) {
        return Standing.named(Json.readObject(json, parser -> textField(parser, "standing")))
                .orElse(Standing.CURRENT);
    }

    static WatchSignal.Unconfirmed readUnconfirmed(byte[] json) {
        return Json.readObject(json, parser -> {
            List<String> names = List.of();
            for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
                names = field.equals("applications") ? texts(parser, field) : names;
            }
            return new WatchSignal.Unconfirmed(List.copyOf(names));
        });
    }

    /** Reads a {@code confirm} event. */
    static String readReceipt(byte[] json) {
        String receipt = Json.readObject(json, parser -> textField(parser, "receipt"));
        if (!receipt.matches("[\\w-]{1,200}")) {
            throw new MalformedDocumentException("the receipt is missing or invalid");
        }
        return receipt;
    }

    /** Returns the detail of a problem document, or an empty text without one. */
    static String readDetail(byte[] json) {
        return Json.readObject(json, parser -> textField(parser, "detail"));
    }

    /** Reads the answer to a drain. The count of nodes includes only those that answered. */
    static Drained readDrained(byte[] json) {
        return Json.readObject(json, parser -> {
            long watchers = 0;
            List<String> nodes = new ArrayList<>();
            long pollers = 0;
            long slowestPoll = 0;
            Boolean complete = null;
            for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
                switch (field) {
                    case "watchers" -> watchers = number(parser, field, Integer.MAX_VALUE);
                    case "nodes" -> Json.eachObject(parser, () -> nodes.add(textField(parser, "state")));
                    case "pollers" -> pollers = number(parser, field, Integer.MAX_VALUE);
                    case "slowestPollMillis" -> slowestPoll = number(parser, field, LONGEST_POLL_MILLIS);
                    case "complete" -> complete = flag(parser, field);
                }
            }
            nodes.removeIf("UNANSWERED"::equals);
            return new Drained(
                    (int) watchers,
                    nodes.size(),
                    (int) pollers,
                    Duration.ofMillis(slowestPoll),
                    required(complete, "complete"));
        });
    }

    /** Reads one text of the current object; empty if there is none. */
    private static String textField(JsonParser parser, String name) throws IOException {
        String text = "";
        for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
            if (field.equals(name) && parser.currentToken().isScalarValue()) {
                text = parser.getText();
            }
        }
        return text;
    }

    private static <T> T required(@Nullable T value, String field) {
        if (value == null) {
            throw new MalformedDocumentException("the field '" + field + "' is missing");
        }
        return value;
    }

    private static boolean flag(JsonParser parser, String field) {
        JsonToken value = parser.currentToken();
        if (!value.isBoolean()) {
            throw new MalformedDocumentException(field + " is neither true nor false");
        }
        return value == JsonToken.VALUE_TRUE;
    }

    private static long number(JsonParser parser, String field, long most) throws IOException {
        if (parser.currentToken() != JsonToken.VALUE_NUMBER_INT) {
            throw new MalformedDocumentException(field + " is not a whole number");
        }
        long number = parser.getLongValue();
        if (number < 0 || number > most) {
            throw new MalformedDocumentException(field + " " + number + " is out of range");
        }
        return number;
    }
}
