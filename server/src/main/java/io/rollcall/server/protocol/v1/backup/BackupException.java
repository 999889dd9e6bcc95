package io.rollcall.server.protocol.v1.backup;

import java.io.IOException;

/** A backup cannot be used. The message says what is wrong, and in which line if that is known. */
public final class BackupException extends IOException {
    private static final long serialVersionUID = 1L;

    BackupException(String message) {
        super(message);
    }
}
