package io.rollcall.server.backup;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.InstanceDraft;
import io.rollcall.client.wire.InstanceReader;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.WholeNumber;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.server.registry.persistent.EntryFootprint;
import java.io.IOException;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A persistent entry in a backup: an instance in Eureka's format, and its version.
 *
 * @param version in a request to restore the entry, the version of the entry that it replaces; 0 if there must be none
 */
public record BackupEntry(RegisteredInstance registered, long version) {
    static BackupEntry of(PersistentEntry entry) {
        InstanceStatus override = Objects.requireNonNullElse(entry.override(), InstanceStatus.UNKNOWN);
        Registration registration =
                new Registration(override, entry.registeredAt(), 0, 0, 0, entry.updatedAt(), ActionType.ADDED, false);
        return new BackupEntry(new RegisteredInstance(entry.instance(), registration), entry.version());
    }

    public InstanceKey key() {
        return registered.key();
    }

    Instance instance() {
        return registered.instance();
    }

    /** The status that an operator set; null if there is none. */
    @Nullable
    InstanceStatus override() {
        InstanceStatus status = registered.registration().overriddenStatus();
        return status == InstanceStatus.UNKNOWN ? null : status;
    }

    /** A hash of the instance and its override. Entries that differ only in their versions have the same hash. */
    long contentHash() {
        return 31 * EncodedInstance.of(instance()).contentHash()
                + registered.registration().overriddenStatus().name().hashCode();
    }

    /** The estimated heap that the entry takes at a node. */
    long heapBytes() {
        return EntryFootprint.of(key(), EncodedInstance.of(instance()));
    }

    public BackupEntry withVersion(long other) {
        return new BackupEntry(registered, other);
    }

    /** Writes the entry as one JSON object. */
    public void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeNumberField("version", version);
        json.writeFieldName("instance");
        EurekaJson.writeInstance(json, registered);
        json.writeEndObject();
    }

    /** Reads the object at whose start the parser is. Other fields are skipped. */
    static BackupEntry read(JsonParser parser) throws IOException {
        return read(parser, InstanceDraft::shown);
    }

    /** Reads the body of a request to restore entries, {@code {"entries":[...]}}, and checks them like registrations. */
    public static List<BackupEntry> readAll(byte[] body) {
        List<BackupEntry> entries = new ArrayList<>();
        return Json.readObject(body, parser -> {
            for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
                if (field.equals("entries")) {
                    Json.eachObject(parser, () -> entries.add(read(parser, draft -> draft.registration(0))));
                }
            }
            return entries;
        });
    }

    private static BackupEntry read(JsonParser parser, Function<InstanceDraft, RegisteredInstance> check)
            throws IOException {
        RegisteredInstance registered = null;
        long version = -1;
        for (String field = Json.firstField(parser); field != null; field = Json.nextField(parser)) {
            switch (field) {
                case "version" ->
                    version = WholeNumber.read(Json.text(parser), RoundingMode.UNNECESSARY)
                            .orElse(-1);
                case "instance" -> registered = check.apply(InstanceReader.read(parser));
                default -> {}
            }
        }
        if (registered == null || version < 0) {
            throw new MalformedDocumentException("an entry has no " + (registered == null ? "instance" : "version"));
        }
        return new BackupEntry(registered, version);
    }
}
