package io.rollcall.client.internal.transport;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Vips;
import java.util.Collections;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The part of the registry that a client asks a server for.
 *
 * @param names of applications or virtual addresses, in upper case
 * @param allNames whether the client also wants the names of all applications
 */
public record Interest(NavigableSet<String> names, boolean allNames) {
    /** Most names that a server accepts. */
    public static final int MOST_NAMES = 200;

    /** Most characters of a name. */
    public static final int LONGEST_NAME = 255;

    public Interest {
        NavigableSet<String> upper = new TreeSet<>();
        names.forEach(name -> upper.add(name.toUpperCase(Locale.ROOT)));
        names = Collections.unmodifiableNavigableSet(upper);
    }

    /** The names by which a client can follow an instance, in upper case. */
    public static Stream<String> namesOf(String application, Vips vips) {
        Stream<String> addresses = Stream.concat(Stream.ofNullable(vips.plain()), Stream.ofNullable(vips.secure()))
                .flatMap(list -> Stream.of(list.toUpperCase(Locale.ROOT).split(",", -1)));
        return Stream.concat(Stream.of(application), addresses);
    }

    /** Whether an instance has one of the names. */
    public boolean includes(Instance instance) {
        return namesOf(instance.app(), instance.vips()).anyMatch(names::contains);
    }
}
