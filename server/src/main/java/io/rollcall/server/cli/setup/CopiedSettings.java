package io.rollcall.server.cli.setup;

import com.fasterxml.jackson.databind.node.TextNode;
import io.rollcall.raft.model.Member;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.config.NamedPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The settings that a new node takes from the file of an existing one: all except its name, its addresses and the paths of its own files.
 *
 * @param source the file of the existing node
 * @param settings by key, as they are written there
 * @param leftOut the keys that the operator has added and that belong to one machine
 * @param members the value of {@code raft.members}, in which the operator may have changed addresses
 */
record CopiedSettings(Path source, Map<Key<?>, String> settings, List<String> leftOut, List<Member> members) {

    /**
     * Reads the settings of a node.
     *
     * @param sharesMachine whether a new node runs beside another one, so that they need different ports
     * @throws InvalidConfigException if the file cannot be read, or has an unknown key
     */
    static CopiedSettings read(Path source, boolean sharesMachine) {
        Map<Key<?>, String> settings = new LinkedHashMap<>();
        List<String> leftOut = new ArrayList<>();
        Map<Key<?>, String> written = Config.writtenIn(Features.KEYS, source);
        written.forEach((key, text) -> {
            if (NodeConfig.OWN_KEYS.contains(key) || text.equals(Keys.DATA_DIR_BESIDE_FILE)) {
                return;
            }
            boolean isOfMachine = key.equals(Keys.DATA_DIR)
                    || (key.name().endsWith(".bind") && !text.matches("0\\.0\\.0\\.0|::|127\\.0\\.0\\.1"))
                    || (key.name().endsWith(".port") && sharesMachine);
            if (isOfMachine) {
                leftOut.add(key.name());
            } else {
                settings.put(key, text);
            }
        });
        String members = written.getOrDefault(Keys.RAFT_MEMBERS, "");
        // Only the node can replace a variable.
        return new CopiedSettings(
                source,
                settings,
                leftOut,
                Keys.RAFT_MEMBERS.read(members.contains("${") ? "" : members, "file " + source));
    }

    /** The lines for a YAML file. Each value is quoted, because it may begin with a star. */
    List<String> lines() {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey().name() + ": "
                        + (setting.getValue().matches("true|false|[1-9][0-9]*")
                                ? setting.getValue()
                                : TextNode.valueOf(setting.getValue())))
                .toList();
    }

    private Stream<String> namedFiles() {
        return settings.entrySet().stream()
                .flatMap(setting -> NamedPaths.of(setting.getKey(), setting.getValue()).stream())
                .distinct();
    }

    /** The names of the files that the settings need, and that lie directly beside the source. */
    List<String> filesToCopy() {
        return namedFiles()
                .filter(this::isBesideSource)
                .map(path -> path.replaceFirst("^\\./", ""))
                .distinct()
                .toList();
    }

    /** The other files that the settings need. */
    List<String> missingFiles() {
        return namedFiles().filter(path -> !isBesideSource(path)).toList();
    }

    private boolean isBesideSource(String path) {
        return path.matches("(\\./)?[\\w.-]+")
                && Files.isRegularFile(source.resolveSibling(path))
                && Files.isReadable(source.resolveSibling(path));
    }
}
