package io.rollcall.spring.settings;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;

/** Refuses a Spring Boot before 3.3. Its jackson-core is too old for the client. */
public final class BootVersion {
    private static final Pattern TOO_OLD = Pattern.compile("([12]|3\\.[012])\\..*");

    private BootVersion() {}

    /** Throws an {@link IllegalStateException} if the application's Spring Boot is too old. */
    public static void requireSupported() {
        requireSupported(SpringBootVersion.getVersion());
    }

    /** @param version null if Spring Boot does not know it */
    static void requireSupported(@Nullable String version) {
        if (version != null && TOO_OLD.matcher(version).matches()) {
            throw new IllegalStateException("Rollcall's starter needs Spring Boot 3.3 or later, so with " + version
                    + " keep spring-cloud-starter-netflix-eureka-client, which works with Rollcall too.");
        }
    }
}
