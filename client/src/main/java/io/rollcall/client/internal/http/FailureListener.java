package io.rollcall.client.internal.http;

import io.rollcall.client.RegistryReply;

/**
 * Receives the details of a failure, for which the public types {@code RegistryReply} and {@code WatchSignal} have no
 * field. A transport calls it before it delivers the reply, on any thread.
 */
public interface FailureListener {
    FailureListener NONE = new FailureListener() {};

    /** Returns the text that describes the failure in the reply to a request, or in the signal of a watch. */
    default String failed(HttpFailure failure) {
        return failure.why();
    }

    /** Returns the reply for an answer with an unexpected status. */
    default RegistryReply refused(int status, byte[] body) {
        return new RegistryReply.Refused(status);
    }
}
