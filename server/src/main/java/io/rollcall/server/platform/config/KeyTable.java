package io.rollcall.server.platform.config;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys that a configuration may set, in the order in which the documentation lists them. */
public record KeyTable(List<Key<?>> all) {
    /** The keys of every node, without those of its features. */
    public static final KeyTable CORE = new KeyTable(Keys.core());

    public KeyTable {
        all = List.copyOf(all);
        Set<String> variables = new HashSet<>();
        for (Key<?> key : all) {
            if (!variables.add(key.environmentName())) {
                throw new IllegalArgumentException("two keys have the variable " + key.environmentName());
            }
        }
    }

    public KeyTable with(List<Key<?>> more) {
        return new KeyTable(Stream.concat(all.stream(), more.stream()).toList());
    }

    List<String> names() {
        return all.stream().map(Key::name).toList();
    }

    Key<?> get(String name) {
        return Objects.requireNonNull(find(name), name);
    }

    @Nullable
    Key<?> find(String name) {
        return all.stream().filter(key -> key.name().equals(name)).findFirst().orElse(null);
    }

    /** The key of which a name such as {@code remotes.west} sets one entry. {@code remotes.poll} is a misspelled key. */
    Optional<Key<?>> ownerOf(String name) {
        return all.stream()
                .filter(key -> key.kind() == Key.Kind.ENTRIES
                        && name.startsWith(key.name() + ".")
                        && find(name.replace('.', '-')) == null)
                .findFirst();
    }
}
