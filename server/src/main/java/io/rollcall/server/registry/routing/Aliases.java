package io.rollcall.server.registry.routing;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.registry.read.NameIndex;
import io.rollcall.server.registry.view.Endpoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The other names of one application, such as its virtual addresses, in upper case. Immutable. */
final class Aliases {
    static final Aliases NONE = new Aliases(Map.of());

    /** The heap of an alias, apart from its characters. */
    private static final int ALIAS_BYTES = 250;

    /** The heap of an instance that has an alias, apart from the characters of its id. */
    private static final int ID_BYTES = 100;

    /** The heap of a name suffix while the hashes are collected and sorted. */
    private static final int ENDING_BYTES = 16;

    /** The length of the longest DNS name. No query asks for a longer suffix. */
    private static final int LONGEST_ENDING = 255;

    /** The ids of the instances with each alias. An empty set stands for all instances, which is the usual case. */
    private final Map<String, Set<String>> ids;

    private Aliases(Map<String, Set<String>> ids) {
        this.ids = ids;
    }

    /**
     * Collects an application's aliases. The result also has the hash of each alias, and of each suffix of an alias or
     * of the application's name that starts with a dot.
     */
    static NameIndex.Names<Aliases> read(String application, List<LiveInstance> instances, Grant grant) {
        Map<String, Set<String>> ids = new HashMap<>();
        long bytes = 0;
        for (LiveInstance instance : instances) {
            String id = instance.key().id();
            for (String alias :
                    Services.aliasesOf(application, instance.encoded().vips())) {
                long more = idBytes(id) + (ids.containsKey(alias) ? 0 : ALIAS_BYTES + 2L * alias.length());
                grant.take(more);
                bytes += more;
                ids.computeIfAbsent(alias, first -> new HashSet<>()).add(id);
            }
        }
        IntStream.Builder hashes = IntStream.builder();
        addEndings(application, hashes, grant);
        for (Map.Entry<String, Set<String>> alias : ids.entrySet()) {
            hashes.add(alias.getKey().hashCode());
            addEndings(alias.getKey(), hashes, grant);
            if (alias.getValue().size() == instances.size()) {
                long freed = alias.setValue(Set.of()).stream()
                        .mapToLong(Aliases::idBytes)
                        .sum();
                grant.giveBack(freed);
                bytes -= freed;
            }
        }
        return new NameIndex.Names<>(
                hashes.build().sorted().distinct().toArray(), ids.isEmpty() ? NONE : new Aliases(ids), bytes);
    }

    private static long idBytes(String id) {
        return ID_BYTES + 2L * id.length();
    }

    private static void addEndings(String name, IntStream.Builder hashes, Grant grant) {
        for (int dot = name.indexOf('.', name.length() - LONGEST_ENDING); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            grant.take(ENDING_BYTES);
            hashes.add(name.substring(dot).hashCode());
        }
    }

    boolean has(String alias) {
        return ids.containsKey(alias);
    }

    boolean hasEnding(String ending) {
        return ids.keySet().stream().anyMatch(alias -> alias.endsWith(ending));
    }

    /** Returns a filter that accepts the instances with this alias. */
    Predicate<Endpoint> selector(String alias) {
        Set<String> some = ids.get(alias);
        return endpoint -> some != null && (some.isEmpty() || some.contains(endpoint.id()));
    }
}
