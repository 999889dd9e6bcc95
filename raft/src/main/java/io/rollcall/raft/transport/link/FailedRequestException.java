package io.rollcall.raft.transport.link;

import java.io.IOException;

/** The other member could not answer a request. The message is its reason. */
public final class FailedRequestException extends IOException {
    private static final long serialVersionUID = 1L;

    FailedRequestException(String reason) {
        super(reason);
    }
}
