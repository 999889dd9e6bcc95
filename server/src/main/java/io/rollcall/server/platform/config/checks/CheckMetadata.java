package io.rollcall.server.platform.config.checks;

import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EncodedInstance;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The health check settings in an entry's metadata, which take precedence over the rules. */
public final class CheckMetadata {
    static final String KIND = "rollcall.check";
    static final String SETTING = KIND + ".";

    private static final String HEADER = SETTING + CheckOptions.HEADER;

    private CheckMetadata() {}

    /** Whether a metadata entry is a header of the check. Its value is often a password, so no list may show it. */
    public static boolean isHeader(String name) {
        return name.startsWith(HEADER);
    }

    /** Whether two checks have the same kind and port. */
    public static boolean hasSameTarget(Map<String, String> one, Map<String, String> other) {
        return Stream.of(KIND, SETTING + "port").allMatch(name -> Objects.equals(one.get(name), other.get(name)));
    }

    /** A cheap test that needs no decoding. */
    public static boolean mayHaveHeaders(byte[] members) {
        return new String(members, StandardCharsets.ISO_8859_1).contains(HEADER);
    }

    public static Instance withoutHeaders(Instance instance) {
        if (!isConfiguredIn(instance.metadata())) {
            return instance;
        }
        Map<String, String> metadata = new LinkedHashMap<>(instance.metadata());
        return metadata.keySet().removeIf(CheckMetadata::isHeader) ? instance.withMetadata(metadata) : instance;
    }

    /** Returns the check that an entry gets if nothing configures one. */
    public static Optional<CheckSpec> byDefault(Map<String, String> metadata) {
        return Optional.of(CheckSpec.of("tcp"))
                .filter(tcp -> "tcp".equals(metadata.get(CheckSpec.DEFAULT_CHECK)) && !isConfiguredIn(metadata));
    }

    /** A cheap test, because most instances have no health check settings and need not be decoded. */
    public static boolean mayBeConfiguredIn(byte[] members) {
        String text = new String(members, StandardCharsets.ISO_8859_1);
        return text.contains(KIND) || text.contains(CheckSpec.DEFAULT_CHECK);
    }

    /** Whether the instance has {@code rollcall.check=none}. */
    public static boolean forbidsChecks(EncodedInstance instance) {
        return mayBeConfiguredIn(instance.members())
                && "none".equals(instance.instance().metadata().get(KIND));
    }

    static boolean isConfiguredIn(Map<String, String> metadata) {
        for (String name : metadata.keySet()) {
            if (name.startsWith(KIND)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the check that the metadata or the rule requests; empty if neither does. */
    public static Optional<CheckSpec> over(@Nullable CheckSpec rule, Map<String, String> metadata) {
        String kind = metadata.get(KIND);
        Map<String, String> values = new LinkedHashMap<>();
        metadata.forEach((key, value) -> {
            if (key.startsWith(SETTING)) {
                values.put(key.substring(SETTING.length()), value);
            }
        });
        boolean isRequested = kind == null ? rule != null : !kind.equals("none");
        CheckSpec base =
                kind == null && rule != null ? rule : CheckSpec.of(isRequested && kind != null ? kind : "http");
        // Settings must be valid even if they have no effect.
        CheckSpec check = new CheckOptions(SETTING, values).over(base);
        return isRequested ? Optional.of(check) : Optional.empty();
    }

    /** Whether the metadata has settings for a check but does not request one. */
    public static boolean hasOnlySettings(Map<String, String> metadata) {
        return !metadata.containsKey(KIND) && metadata.keySet().stream().anyMatch(key -> key.startsWith(SETTING));
    }
}
