package io.rollcall.server.registry.compose;

import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** An index from virtual addresses to the applications that use them. Not thread-safe. */
final class AliasTable {
    private static final int PAIR_BYTES = 110;

    private final HeapBudget budget;
    private final NavigableSet<Pair> pairs =
            new TreeSet<>(Comparator.comparing(Pair::alias).thenComparing(Pair::application));

    private record Pair(String alias, String application) {}

    AliasTable(HeapBudget budget) {
        this.budget = budget;
    }

    /**
     * Replaces the virtual addresses of an application. Returns the addresses that no application had before, or that
     * none has now.
     */
    List<String> replace(String application, Set<String> before, Set<String> now) {
        List<String> turned = new ArrayList<>();
        Stream.concat(before.stream(), now.stream()).forEach(alias -> {
            boolean wasKnown = has(alias);
            Pair pair = new Pair(alias, application);
            if (now.contains(alias) ? pairs.add(pair) : pairs.remove(pair)) {
                budget.take(Share.REGISTRY, (now.contains(alias) ? 1 : -1) * (PAIR_BYTES + 2L * alias.length()));
            }
            if (has(alias) != wasKnown) {
                turned.add(alias);
            }
        });
        return turned;
    }

    boolean has(String alias) {
        Pair first = pairs.ceiling(new Pair(alias, ""));
        return first != null && first.alias.equals(alias);
    }

    Stream<String> applications(String alias) {
        return pairs.subSet(new Pair(alias, ""), new Pair(alias + '\0', "")).stream()
                .map(Pair::application);
    }
}
