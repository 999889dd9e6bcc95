package io.rollcall.server.registry.read;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ApplicationView;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the applications that may have one of Eureka's virtual addresses. The address is usually the application's name,
 * so only other addresses take memory. Thread-safe.
 */
record VipIndex(DerivedCache<Namespace, NameIndex<Boolean>> cache) {

    /** The heap of an address, for each of its characters, while its hash is collected. */
    private static final int CHARACTER_BYTES = 4;

    private static final Comparator<ApplicationView> BY_NAME = Comparator.comparing(ApplicationView::name);

    /** Sorted by name. Without room for the index, these are all applications. */
    List<ApplicationView> candidates(ApplicationIndex applications, Query.VirtualAddress address) {
        // Callers choose the namespace, so an empty one gets no entry in the cache.
        if (applications.size() == 0) {
            return List.of();
        }
        try {
            return Stream.concat(
                            Stream.of(address.vip().toUpperCase(Locale.ROOT)),
                            index(address.namespace(), applications)
                                    .candidates(address.vip().hashCode()))
                    .flatMap(name -> Stream.ofNullable(applications.get(name)))
                    .distinct()
                    .sorted(BY_NAME)
                    .toList();
        } catch (NoRoomException refused) {
            // The answer can still be streamed while the heap is short.
            return applications.all().stream().sorted(BY_NAME).toList();
        }
    }

    private NameIndex<Boolean> index(Namespace namespace, ApplicationIndex applications) {
        return cache.get(
                namespace,
                applications,
                grant -> Objects.requireNonNullElseGet(cache.last(namespace), NameIndex::<Boolean>empty)
                        .updated(applications, grant, name -> otherVips(applications.get(name), grant)));
    }

    private static NameIndex.@Nullable Names<Boolean> otherVips(@Nullable ApplicationView application, Grant grant) {
        List<String> lists = application == null ? List.of() : application.otherVips();
        if (lists.isEmpty()) {
            return null;
        }
        lists.forEach(vips -> grant.take((long) CHARACTER_BYTES * vips.length()));
        int[] hashes = lists.stream()
                .flatMap(vips -> Stream.of(vips.split(",", -1)))
                .mapToInt(String::hashCode)
                .sorted()
                .distinct()
                .toArray();
        return new NameIndex.Names<>(hashes, true, 0);
    }
}
