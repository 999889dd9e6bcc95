package io.rollcall.server.registry.read;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.registry.selectors.StatementFields;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.Block;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds instances by a name, such as their host or id. It keeps hashes of the names for each row and block of an {@link ApplicationIndex}. A
 * search brings the changed ones up to date, so registrations pay nothing for the index. Thread-safe.
 */
final class InstanceFinder {
    private static final int ROW_BYTES = 400;

    private final Function<LiveInstance, Stream<String>> namesOf;
    private final DerivedCache<Namespace, Map<Integer, Row>> indexes;

    /** Each character is the hash of a name. */
    private record Hashes(String text) implements BlockValues.Value {
        static Hashes of(Stream<String> names) {
            StringBuilder text = new StringBuilder();
            names.forEach(name -> text.append((char) ((name.hashCode() * 0x9E3779B9) >>> 16)));
            return new Hashes(text.toString());
        }

        boolean hasAny(int[] wanted) {
            for (int hash : wanted) {
                if (text.indexOf(hash) >= 0) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public long bytes() {
            return 48 + 2L * text.length();
        }
    }

    private record Row(WeakReference<Object> version, BlockValues<Hashes> blocks, Hashes all) {}

    private InstanceFinder(RegistryReader reader, Function<LiveInstance, Stream<String>> namesOf) {
        this.namesOf = namesOf;
        indexes = reader.newCache((namespace, rows) -> rows.values().stream()
                .mapToLong(row -> ROW_BYTES + row.blocks.bytes() + row.all.bytes())
                .sum());
    }

    static InstanceFinder byHost(RegistryReader reader) {
        return new InstanceFinder(reader, instance -> {
            Placement placement = new StatementFields(instance.encoded()).hosts();
            return Stream.of(placement.hostName(), placement.ipAddr());
        });
    }

    static InstanceFinder byId(RegistryReader reader) {
        return new InstanceFinder(reader, instance -> Stream.of(instance.key().id()));
    }

    /** The instances with one of the names, sorted by application and id. */
    Stream<LiveInstance> find(Namespace namespace, ApplicationIndex applications, Set<String> names) {
        return candidates(namespace, applications, names).stream()
                .sorted(Comparator.comparing(Block::application))
                .flatMap(block -> block.instances().stream())
                .filter(instance -> namesOf.apply(instance).anyMatch(names::contains));
    }

    private List<Block> candidates(Namespace namespace, ApplicationIndex applications, Set<String> names) {
        // Callers choose the namespace, so an empty one gets no entry in the cache.
        if (applications.size() == 0) {
            return List.of();
        }
        List<Block> found = new ArrayList<>();
        int[] wanted = Hashes.of(names.stream()).text.chars().distinct().toArray();
        try {
            indexes.get(namespace, applications, grant -> updated(namespace, applications, grant))
                    .forEach((number, row) -> {
                        List<Block> blocks = row.all.hasAny(wanted) ? blocks(applications.inRow(number)) : List.of();
                        for (int i = 0; i < blocks.size(); i++) {
                            if (row.blocks.values().get(i).hasAny(wanted)) {
                                found.add(blocks.get(i));
                            }
                        }
                    });
            return Collections.unmodifiableList(found);
        } catch (NoRoomException refused) {
            // An operator must be able to take out a host while the heap is short.
            return blocks(applications.all());
        }
    }

    private Map<Integer, Row> updated(Namespace namespace, ApplicationIndex applications, Grant grant) {
        Map<Integer, Row> before = Objects.requireNonNullElse(indexes.last(namespace), Map.of());
        Map<Integer, Row> rows = new HashMap<>();
        for (int number = 0; number < ApplicationIndex.ROWS; number++) {
            Object version = applications.versionOfRow(number);
            Row row = before.get(number);
            if (version != null && row != null && row.version.refersTo(version)) {
                rows.put(number, row);
            } else if (version != null) {
                BlockValues<Hashes> blocks = new BlockValues<>(
                        blocks(applications.inRow(number)),
                        row == null ? null : row.blocks,
                        grant,
                        block -> Hashes.of(block.instances().stream().flatMap(namesOf)));
                Hashes all =
                        new Hashes(blocks.values().stream().map(Hashes::text).collect(Collectors.joining()));
                grant.take(ROW_BYTES + all.bytes());
                rows.put(number, new Row(new WeakReference<>(version), blocks, all));
            }
        }
        return rows;
    }

    private static List<Block> blocks(List<ApplicationView> applications) {
        return applications.stream().flatMap(each -> each.blocks().stream()).toList();
    }
}
