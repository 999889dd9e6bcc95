package io.rollcall.server.registry.routing;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.registry.read.NameIndex;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The other names of one application, such as its virtual addresses, in upper case. Immutable. */
final class Aliases {
    static final Aliases NONE = new Aliases(Set.of());

    /** The heap of an alias, apart from its characters. */
    private static final int ALIAS_BYTES = 250;

    /** The heap of a name suffix while the hashes are collected and sorted. */
    private static final int ENDING_BYTES = 16;

    /** The length of the longest DNS name. No query asks for a longer suffix. */
    private static final int LONGEST_ENDING = 255;

    private final Set<String> names;

    private Aliases(Set<String> names) {
        this.names = names;
    }

    /**
     * Collects an application's aliases. The result also has the hash of each alias, and of each suffix of an alias or
     * of the application's name that starts with a dot.
     */
    static NameIndex.Names<Aliases> read(String application, List<LiveInstance> instances, Grant grant) {
        Set<String> names = new HashSet<>();
        long bytes = 0;
        IntStream.Builder hashes = IntStream.builder();
        addEndings(application, hashes, grant);
        for (LiveInstance instance : instances) {
            for (String alias :
                    Services.aliasesOf(application, instance.encoded().vips())) {
                if (names.add(alias)) {
                    long more = ALIAS_BYTES + 2L * alias.length();
                    grant.take(more);
                    bytes += more;
                    hashes.add(alias.hashCode());
                    addEndings(alias, hashes, grant);
                }
            }
        }
        return new NameIndex.Names<>(
                hashes.build().sorted().distinct().toArray(), names.isEmpty() ? NONE : new Aliases(names), bytes);
    }

    private static void addEndings(String name, IntStream.Builder hashes, Grant grant) {
        for (int dot = name.indexOf('.', name.length() - LONGEST_ENDING); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            grant.take(ENDING_BYTES);
            hashes.add(name.substring(dot).hashCode());
        }
    }

    boolean has(String alias) {
        return names.contains(alias);
    }

    boolean hasEnding(String ending) {
        return names.stream().anyMatch(alias -> alias.endsWith(ending));
    }
}
