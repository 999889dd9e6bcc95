package io.rollcall.client.tls;

import java.io.IOException;
import java.nio.file.Path;

/** A file cannot be used for TLS or a login. The message names the file, the cause and what to do. */
public final class UnusableFileException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Path file;

    UnusableFileException(Path file, String why, Throwable cause) {
        super(file + " " + why, cause);
        this.file = file;
    }

    UnusableFileException(Path file, String why) {
        super(file + " " + why);
        this.file = file;
    }

    /** The file, to find the setting that names it. */
    public Path file() {
        return file;
    }
}
