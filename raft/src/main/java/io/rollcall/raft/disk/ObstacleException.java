package io.rollcall.raft.disk;

import java.io.IOException;

/**
 * The engine cannot start until an operator changes something. Operators see the message as it is, so it names the
 * cause, the place and the remedy.
 */
public final class ObstacleException extends IOException {
    private static final long serialVersionUID = 1L;

    public ObstacleException(String message) {
        super(message);
    }

    public ObstacleException(String message, Throwable cause) {
        super(message, cause);
    }
}
