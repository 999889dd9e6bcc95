package io.rollcall.server.registry.history;

import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.registry.holds.IdSets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Says what a new registration of an id has changed. */
final class RegistrationChanges {
    private static final int MOST_KEYS = 3;

    /** An encoded instance ends with the digits of its lastDirtyTimestamp and a quote, unless it has an asgName. */
    private static final int TIMESTAMP_BYTES = 14;

    private RegistrationChanges() {}

    /** Returns a text such as "; now address 10.0.0.1:81 (was 10.0.0.1:80)"; empty if addresses and metadata are equal. */
    static String of(EncodedInstance before, EncodedInstance now) {
        // Most restarts change only the timestamp, and need no decoding under the replica's lock.
        int first = Arrays.mismatch(before.members(), now.members());
        if (first < 0 || first >= now.members().length - TIMESTAMP_BYTES) {
            return "";
        }
        Instance old;
        Instance next;
        try {
            old = before.instance();
            next = now.instance();
        } catch (IllegalArgumentException unreadable) {
            // Entries from the Raft log are not validated again, and their history must not make a write fail.
            return "";
        }
        List<String> parts = new ArrayList<>();
        add(
                parts,
                "address",
                InstanceAddress.of(old).describe(),
                InstanceAddress.of(next).describe());
        add(parts, "virtual address", shown(before.vips()), shown(now.vips()));
        IdSets.differing(old.metadata().entrySet(), next.metadata().entrySet()).stream()
                .map(Map.Entry::getKey)
                .distinct()
                .sorted()
                .limit(MOST_KEYS)
                .forEach(key -> add(
                        parts,
                        Excerpt.of(key),
                        shown(old.metadata().get(key)),
                        shown(next.metadata().get(key))));
        return parts.isEmpty() ? "" : "; now " + String.join(", ", parts);
    }

    private static String shown(@Nullable String value) {
        return value == null ? "none" : Excerpt.of(value);
    }

    private static void add(List<String> parts, String name, String before, String now) {
        if (!before.equals(now)) {
            parts.add(name + " " + now + " (was " + before + ")");
        }
    }
}
