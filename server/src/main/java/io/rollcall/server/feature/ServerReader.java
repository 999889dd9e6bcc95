package io.rollcall.server.feature;

import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.wire.UnusableInstance;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads all instances of a server that does not speak Eureka's protocol. Not thread-safe. */
public interface ServerReader {
    /**
     * Reads the server. Blocks.
     *
     * @throws RefusedException if the server refuses a request
     * @throws io.rollcall.client.wire.MalformedDocumentException if an answer is not of this protocol
     */
    Content read();

    /** Creates the readers of one protocol. */
    @FunctionalInterface
    interface Factory {
        ServerReader open(Source source, Http http);
    }

    /** Sends requests. It sets the limits, and throws its own unchecked exceptions. */
    @FunctionalInterface
    interface Http {
        /** Returns at once. The result waits for the answer. */
        Supplier<Answer> start(OutgoingRequest request);
    }

    @SuppressWarnings("ArrayRecordComponent") // never changed, never compared
    record Answer(int status, Map<String, String> headers, byte[] body) {
        public Answer(int status, byte[] body) {
            this(status, Map.of(), body);
        }
    }

    /**
     * What to read.
     *
     * @param base ends with a slash, and has no credentials
     * @param credentials {@code user:password}
     * @param groups empty for all that the server lists
     */
    record Source(URI base, Optional<String> credentials, String namespace, List<String> groups) {
        /** Whether a URL with a final slash is that of a Nacos server. */
        public static boolean isNacos(URI url) {
            return url.getPath().endsWith("/nacos/") && !url.getPath().endsWith("/ns/nacos/");
        }

        /** Leaves the credentials out. */
        @Override
        public String toString() {
            return base.toString();
        }
    }

    /**
     * What a server lists.
     *
     * @param onlyDefaultGroup whether the server has refused to list its groups
     * @param persistentCopies how many persistent instances the reader skipped, because {@code rollcall export} wrote them
     */
    record Content(
            List<Application> applications,
            List<UnusableInstance> unusable,
            boolean onlyDefaultGroup,
            int persistentCopies) {}

    /** An answer with an error status. The message is a clause about the server, and has no secret. */
    class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final int status;

        public RefusedException(int status, String why) {
            super(why);
            this.status = status;
        }

        public int status() {
            return status;
        }
    }
}
