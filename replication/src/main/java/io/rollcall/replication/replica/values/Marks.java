package io.rollcall.replication.replica.values;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EncodedInstance;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads and removes the metadata that the registry itself writes. Most statements have none, and are not parsed. */
public final class Marks {
    private Marks() {}

    /** Reads one metadata entry with an ASCII name. */
    public static Optional<String> find(EncodedInstance statement, String name) {
        return contains(statement, name)
                ? Optional.ofNullable(statement.instance().metadata().get(name))
                : Optional.empty();
    }

    static boolean contains(EncodedInstance statement, String ascii) {
        return new String(statement.members(), StandardCharsets.ISO_8859_1).contains(ascii);
    }

    /** Removes metadata, and leaves the status alone. */
    public static Instance without(Instance instance, Set<String> names) {
        if (Collections.disjoint(instance.metadata().keySet(), names)) {
            return instance;
        }
        Map<String, String> metadata = new LinkedHashMap<>(instance.metadata());
        metadata.keySet().removeAll(names);
        return instance.withMetadata(metadata);
    }

    /** Whether a Nacos client has registered the instance. */
    public static boolean isOfNacos(EncodedInstance statement) {
        return contains(statement, Destination.PROTOCOL)
                && isOfNacos(statement.instance().metadata());
    }

    public static boolean isOfNacos(Map<String, String> metadata) {
        return "nacos".equals(metadata.get(Destination.PROTOCOL));
    }
}
