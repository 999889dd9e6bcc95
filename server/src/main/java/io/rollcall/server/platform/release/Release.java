package io.rollcall.server.platform.release;

import java.util.Objects;

/** The version of this build. */
public final class Release {
    /** The version from the jar's manifest. Classes that do not run from a jar have none. */
    public static final String VERSION =
            Objects.requireNonNullElse(Release.class.getPackage().getImplementationVersion(), "(built from source)");

    private Release() {}

    /** The first line that {@code rollcall version} prints. */
    public static String describe() {
        String line = "rollcall " + VERSION + ", Java " + Runtime.version();
        Commit commit = Commit.OF_THIS_BUILD.orElse(null);
        return commit == null ? line : line + ", commit " + commit.id() + " of " + commit.date();
    }
}
