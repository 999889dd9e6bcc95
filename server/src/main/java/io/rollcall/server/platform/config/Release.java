package io.rollcall.server.platform.config;

import java.util.Objects;

/** The version of this build. */
public final class Release {
    /** The version from the jar's manifest. Classes that do not run from a jar have none. */
    public static final String VERSION =
            Objects.requireNonNullElse(Release.class.getPackage().getImplementationVersion(), "(built from source)");

    private Release() {}
}
