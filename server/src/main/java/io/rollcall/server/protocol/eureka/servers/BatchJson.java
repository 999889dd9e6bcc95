package io.rollcall.server.protocol.eureka.servers;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.InstanceReader;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.replication.eureka.EurekaItem;
import io.rollcall.replication.eureka.EurekaReply;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.ReservedMetadata;
import io.rollcall.server.registry.format.JsonBytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Replication batches for Eureka servers, which refuse a whole batch if one item has an unknown field. */
final class BatchJson {
    private BatchJson() {}

    static byte[] write(List<EurekaItem> items, Function<LiveInstance, byte[]> entity) {
        JsonBytes json = new JsonBytes(64 + items.size() * 150).add("{\"replicationList\":[");
        String comma = "";
        for (EurekaItem item : items) {
            json.add(comma)
                    .add("{\"appName\":")
                    .add(EurekaJson.quoted(item.key().app()));
            json.add(",\"id\":").add(EurekaJson.quoted(item.key().id()));
            if (item instanceof EurekaItem.Register register) {
                LiveInstance instance = register.instance();
                stamped(json, instance.encoded().lastDirtyTimestamp(), Optional.empty(), instance.status());
                json.add(",\"instanceInfo\":").add(entity.apply(instance));
            } else if (item instanceof EurekaItem.Heartbeat heartbeat) {
                stamped(json, heartbeat.dirty(), heartbeat.overridden(), heartbeat.status());
            } else if (item instanceof EurekaItem.StatusUpdate update) {
                stamped(json, update.dirty(), Optional.empty(), update.status());
            } else if (item instanceof EurekaItem.DeleteStatusOverride delete) {
                stamped(json, delete.dirty(), Optional.empty(), delete.status());
            }
            json.add(",\"action\":\"").add(item.action()).add("\"}");
            comma = ",";
        }
        return json.add("]}").toArray();
    }

    private static void stamped(
            JsonBytes json, long dirty, Optional<InstanceStatus> overridden, InstanceStatus status) {
        json.add(",\"lastDirtyTimestamp\":").add(dirty);
        overridden.ifPresent(
                value -> json.add(",\"overriddenStatus\":\"").add(value.name()).add('"'));
        json.add(",\"status\":\"").add(status.name()).add('"');
    }

    static List<EurekaReply.Result> readResults(byte[] json) {
        return Json.readObject(json, parser -> {
            List<EurekaReply.Result> results = null;
            for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
                if (field.equals("responseList")) {
                    List<EurekaReply.Result> read = new ArrayList<>();
                    Json.eachObject(parser, () -> read.add(readResult(parser)));
                    results = read;
                }
            }
            if (results == null) {
                throw new MalformedDocumentException("no list 'responseList'");
            }
            return results;
        });
    }

    private static EurekaReply.Result readResult(JsonParser parser) throws IOException {
        int status = 0;
        List<RegisteredInstance> theirs = new ArrayList<>();
        for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
            if (field.equals("statusCode")) {
                status = parser.getValueAsInt();
            } else if (field.equals("responseEntity") && parser.currentToken() == JsonToken.START_OBJECT) {
                InstanceReader.readInstance(parser, theirs, unusable -> {});
            }
        }
        if (status == 0) {
            throw new MalformedDocumentException("a result has no statusCode");
        }
        return new EurekaReply.Result(
                status,
                theirs.stream()
                        .filter(RegistryDownload::isUsable)
                        .map(ReservedMetadata::withoutMarks)
                        .findFirst());
    }
}
