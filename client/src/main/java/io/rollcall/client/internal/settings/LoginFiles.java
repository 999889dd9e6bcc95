package io.rollcall.client.internal.settings;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The files with which the client proves who it is; null for those that it does not have. */
public record LoginFiles(
        @Nullable Path tokenFile,
        @Nullable Path keyFile,
        @Nullable Path certificatesFile) {
    /** Neither a token nor a certificate. */
    public static final LoginFiles NONE = new LoginFiles(null, null, null);

    public LoginFiles {
        if ((keyFile == null) != (certificatesFile == null)) {
            throw new IllegalArgumentException("a client certificate needs both a key file and a certificates file");
        }
    }
}
