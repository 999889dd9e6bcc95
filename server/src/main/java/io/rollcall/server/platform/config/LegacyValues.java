package io.rollcall.server.platform.config;

import com.fasterxml.jackson.databind.node.TextNode;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps values that the first release read differently, such as the name {@code 0123}, which it read as 83. A node
 * whose data or fellow members use the old value must keep it. The files in the data directory and {@code raft.members}
 * show whether they do.
 */
record LegacyValues(Map<String, RawValue> found) {
    /** File that the Raft store writes into its directory; see MemberFile. */
    private static final String MEMBER_FILE = "raft-member";

    private static final int MAX_BYTES = 4_096;

    /** Replaces the text in {@code found} by the first release's reading where the node depends on that. */
    static void keepWhereNeeded(KeyTable table, Map<String, RawValue> found, List<String> warnings) {
        LegacyValues readings = new LegacyValues(found);
        // Order matters: the data directory shows which name is in use, and both are needed to check the Raft group.
        Set<Key<?>> keys = new LinkedHashSet<>(List.of(Keys.DATA_DIR, Keys.NAME, Keys.RAFT_CLUSTER));
        keys.addAll(table.all());
        for (Key<?> key : keys) {
            RawValue given = found.get(key.name());
            if (given == null || !key.kind().isText() || given.earlier().equals(given.text())) {
                continue;
            }
            String reason = key.allows(given.earlier()) ? readings.reasonToKeep(key, given) : "";
            if (!reason.isEmpty()) {
                found.put(key.name(), RawValue.of(given.earlier(), given.source()));
                warnings.add(warning(key, given, reason));
            }
        }
    }

    private static String warning(Key<?> key, RawValue given, String reason) {
        String line = key.name() + ": " + TextNode.valueOf(given.earlier());
        return key.name() + " (from " + given.source() + ") stays " + TextNode.valueOf(given.earlier())
                + ", as the first release read it: " + reason + ". To make that plain, write this line into "
                + (given.isFromFile()
                        ? "the file: "
                        : "the configuration file, and remove the " + given.source() + ": ")
                + line;
    }

    /** Returns why the node depends on the earlier reading; empty if it does not. */
    private String reasonToKeep(Key<?> key, RawValue given) {
        String text = given.text() == null ? key.fallback() : given.text();
        if (!key.allows(text)) {
            return "the value as it is written is not allowed";
        }
        if (key.equals(Keys.NAME)) {
            return reasonToKeepName(given.earlier(), text);
        }
        if (key.equals(Keys.RAFT_CLUSTER)) {
            Path file = dataDirectory().resolve(value(Keys.NAME)).resolve(MEMBER_FILE);
            return linesOf(file).contains("cluster " + given.earlier()) ? "the data belongs to that group" : "";
        }
        boolean inUse = exists(key, given.earlier()) && !exists(key, text);
        return inUse ? "that path exists" : "";
    }

    private static boolean exists(Key<?> key, String text) {
        return NamedPaths.of(key, text).stream().map(Path::of).anyMatch(Files::exists);
    }

    private String reasonToKeepName(String earlier, String text) {
        List<String> members = Arrays.stream(value(Keys.RAFT_MEMBERS).split(",", -1))
                .map(member -> member.replaceFirst("@.*", "").strip())
                .toList();
        if (members.contains(earlier) != members.contains(text)) {
            return members.contains(earlier) ? "raft.members has that name" : "";
        }
        Path directory = dataDirectory().resolve(earlier);
        boolean inUse =
                Files.isDirectory(directory) && !Files.exists(dataDirectory().resolve(text));
        return inUse ? "its data is in " + directory : "";
    }

    private Path dataDirectory() {
        return Path.of(value(Keys.DATA_DIR));
    }

    private String value(Key<?> key) {
        RawValue given = found.get(key.name());
        return given == null || given.text() == null ? key.fallback() : given.text();
    }

    private static List<String> linesOf(Path file) {
        try {
            return TextFile.read(file, MAX_BYTES).lines();
        } catch (IOException none) {
            return List.of();
        }
    }
}
