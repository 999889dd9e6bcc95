package io.rollcall.client.internal.directory;

import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.model.Instance;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A part of the registry, or all of it. Immutable.
 *
 * @param interest null for the whole registry
 */
public record Extent(@Nullable Interest interest) {

    public static final Extent EVERYTHING = new Extent(null);
    public static final Extent NOTHING = of(List.of());

    /** The names of all applications, without their instances. */
    public static final Extent ALL_NAMES = new Extent(new Interest(new TreeSet<>(), true));

    public static Extent of(Collection<String> names) {
        return new Extent(new Interest(new TreeSet<>(names), false));
    }

    public boolean includes(Instance instance) {
        return interest == null || interest.includes(instance);
    }

    @SuppressWarnings("ReferenceEquality") // a fast path, because each watched change calls this method
    public boolean covers(Extent other) {
        Interest part = other.interest;
        return interest == null
                || interest == part
                || (part != null
                        && (interest.allNames() || !part.allNames())
                        && interest.names().containsAll(part.names()));
    }

    public Extent plus(Extent other) {
        Interest more = other.interest;
        if (more == null || other.covers(this)) {
            return other;
        }
        if (interest == null || covers(other)) {
            return this;
        }
        NavigableSet<String> names = new TreeSet<>(interest.names());
        names.addAll(more.names());
        return new Extent(new Interest(names, interest.allNames() || more.allNames()));
    }
}
