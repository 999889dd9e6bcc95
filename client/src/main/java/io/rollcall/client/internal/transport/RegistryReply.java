package io.rollcall.client.internal.transport;

import io.rollcall.client.Drained;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Applications;
import java.util.List;

/** The outcome of a {@link RegistryRequest}. */
public sealed interface RegistryReply {
    /** The server accepted a write. */
    record Accepted() implements RegistryReply {}

    /** The server does not know the instance or the resource. */
    record Unknown() implements RegistryReply {}

    /** The server has a newer version than the one renewed, with this time in milliseconds since the epoch. */
    record Newer(long lastDirtyTimestamp) implements RegistryReply {}

    record Told(Drained drained) implements RegistryReply {}

    record Listed(Applications applications) implements RegistryReply {}

    /** The answer to {@link RegistryRequest.FetchSome}. */
    record Selected(List<RegisteredInstance> instances, WatchSignal.Overview overview) implements RegistryReply {
        public Selected {
            instances = List.copyOf(instances);
        }
    }

    /** The answer to {@link RegistryRequest.FetchInstance}. */
    record Found(RegisteredInstance instance) implements RegistryReply {}

    /** Any other answer, with its HTTP status. */
    record Refused(int status) implements RegistryReply {}

    /** A successful answer whose body is not valid, such as a web page, a truncated document, or nothing. */
    record Unreadable(String reason) implements RegistryReply {}

    /** No answer: the connection failed, or the request timed out. */
    record Unreachable(String reason) implements RegistryReply {}
}
