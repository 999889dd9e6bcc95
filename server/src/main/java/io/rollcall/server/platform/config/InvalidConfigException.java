package io.rollcall.server.platform.config;

/** An unknown key or a value that is not allowed. The message is one line, and says what is allowed. */
public final class InvalidConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidConfigException(String message) {
        super(message);
    }
}
