package io.rollcall.server.registry.watch;

import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.read.CallerList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the instances of one namespace that a watcher wants. An instance must match all conditions; an empty set matches every
 * instance.
 *
 * @param vips virtual addresses, plain or secure
 * @param prefixes of application names
 * @param interest the names of a <i>follower</i>, which also gets an overview of the namespace; null for other watchers
 */
public record WatchFilter(
        Namespace namespace,
        SortedSet<String> apps,
        SortedSet<String> vips,
        SortedSet<String> prefixes,
        @Nullable Interest interest) {
    public static final WatchFilter ALL =
            new WatchFilter(Namespace.PUBLIC, new TreeSet<>(), new TreeSet<>(), new TreeSet<>());

    /** Most names in each set. */
    public static final int MOST = Interest.MOST_NAMES;

    public WatchFilter {
        apps = upperCase(apps);
        vips = Collections.unmodifiableSortedSet(new TreeSet<>(vips));
        prefixes = upperCase(prefixes);
    }

    public WatchFilter(
            Namespace namespace, SortedSet<String> apps, SortedSet<String> vips, SortedSet<String> prefixes) {
        this(namespace, apps, vips, prefixes, null);
    }

    public static WatchFilter following(Namespace namespace, Interest interest) {
        return new WatchFilter(namespace, ALL.apps, ALL.vips, ALL.prefixes, interest);
    }

    /** Each wanted instance has one of these {@link #namesOf names}. Empty if the filter has no such set. */
    public Optional<SortedSet<String>> names() {
        return interest != null
                ? Optional.of(interest.names())
                : Optional.of(apps.isEmpty() ? upperCase(vips) : apps).filter(names -> !names.isEmpty());
    }

    /** The application and the virtual addresses of an instance, in upper case. */
    static Stream<String> namesOf(LiveInstance shown) {
        return Interest.namesOf(
                Namespace.shown(shown.key().app()),
                new Vips(shown.encoded().vips(), shown.encoded().secureVips()));
    }

    boolean wantsAllNames() {
        return interest != null && interest.allNames();
    }

    private static SortedSet<String> upperCase(Collection<String> names) {
        TreeSet<String> upper = new TreeSet<>();
        names.forEach(name -> upper.add(name.toUpperCase(Locale.ROOT)));
        return Collections.unmodifiableSortedSet(upper);
    }

    boolean wantsApplication(StoredName application) {
        String app = application.shown();
        return (apps.isEmpty() || apps.contains(app))
                && (prefixes.isEmpty() || prefixes.stream().anyMatch(app::startsWith));
    }

    boolean wants(LiveInstance shown) {
        if (interest != null) {
            return interest.names().contains(Namespace.shown(shown.key().app()))
                    || namesOf(shown).anyMatch(interest.names()::contains);
        }
        return wantsApplication(StoredName.of(shown.key()))
                && (vips.isEmpty()
                        || vips.stream()
                                .anyMatch(vip -> Vips.contains(shown.encoded().vips(), vip)
                                        || Vips.contains(shown.encoded().secureVips(), vip)));
    }

    /** A change of one instance. {@code now} is null if it was removed. */
    record Change(InstanceKey key, @Nullable LiveInstance now, boolean isNew) {}

    /**
     * Lists the changes of {@code keys} since the list {@code before}. If that is null, the watcher gets a removal even
     * for an instance that it never knew.
     */
    List<Change> changes(Collection<InstanceKey> keys, @Nullable CallerList before, CallerList now) {
        List<Change> changes = new ArrayList<>();
        for (InstanceKey key : keys) {
            if (!namespace.contains(key) || !wantsApplication(StoredName.of(key))) {
                continue;
            }
            LiveInstance was = before == null ? null : wanted(before.find(key));
            LiveInstance is = wanted(now.find(key));
            boolean same = is == null ? was == null : was != null && isSame(was, is);
            if (before == null || !same) {
                changes.add(new Change(key, is, before != null && was == null));
            }
        }
        return changes;
    }

    private @Nullable LiveInstance wanted(@Nullable LiveInstance shown) {
        return shown != null && wants(shown) ? shown : null;
    }

    /** A change of the lease's home is not a change to watchers. */
    private static boolean isSame(LiveInstance one, LiveInstance other) {
        return one.status() == other.status()
                && one.overriddenStatus() == other.overriddenStatus()
                && one.encoded().equals(other.encoded());
    }

    /** The same on every node, and unambiguous, because no name has a comma or begins with a space. */
    String text() {
        String names =
                interest == null ? apps + "," + vips + "," + prefixes : interest.allNames() + "," + interest.names();
        return names + (namespace.isPublic() ? "" : "," + namespace);
    }
}
