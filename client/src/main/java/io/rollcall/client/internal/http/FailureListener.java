package io.rollcall.client.internal.http;

import io.rollcall.client.internal.transport.RegistryReply;

/**
 * Receives the details of a failure, for which the public types {@code RegistryReply} and {@code WatchSignal} have no
 * field. A transport calls it before it delivers the reply, on any thread.
 */
public interface FailureListener {
    FailureListener NONE = new FailureListener() {};

    /** Returns a description of the failure. The transport puts it into the request's reply or the watch's signal. */
    default String failed(HttpFailure failure) {
        return failure.why();
    }

    /** Returns the reply for an answer with an unexpected status. */
    default RegistryReply refused(int status, byte[] body) {
        return new RegistryReply.Refused(status);
    }
}
