package io.rollcall.raft.entry;

import org.jspecify.annotations.Nullable;

/**
 * The precondition of a command: the version that the entry must have.
 *
 * @param version 0 if the entry must not exist; -1 if its version does not matter
 */
public record Expected(long version) {
    public static final Expected ANYTHING = new Expected(-1);
    public static final Expected ABSENT = new Expected(0);

    public Expected {
        if (version < -1) {
            throw new IllegalArgumentException("version " + version + " is below -1");
        }
    }

    public static Expected version(long version) {
        if (version < 1) {
            throw new IllegalArgumentException("version " + version + " is below 1");
        }
        return new Expected(version);
    }

    public boolean allows(@Nullable PersistentEntry current) {
        return version < 0 || version == (current == null ? 0 : current.version());
    }
}
