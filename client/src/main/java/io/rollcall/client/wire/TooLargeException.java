package io.rollcall.client.wire;

import java.io.IOException;

/** Thrown if input exceeds its limit in bytes. */
public final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    /** @param subject begins the message, such as "the answer" */
    public TooLargeException(String subject, long maxBytes) {
        super(subject + " has more than " + maxBytes + " bytes");
    }
}
