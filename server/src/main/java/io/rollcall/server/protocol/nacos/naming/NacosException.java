package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.server.platform.memory.NoRoomException;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A refused request. Clients act on the code, and show the message. */
public final class NacosException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Logger log = LoggerFactory.getLogger(NacosException.class);
    private static final int LONGEST_MESSAGE = 400;

    public enum Code {
        /** The client tries another node. */
        NOT_READY(300, 503, 30_000),
        /** The client opens a new connection, and repeats its registrations and subscriptions. */
        NO_SETUP(301, 400, 30_000),
        UNSUPPORTED(302, 404, 30_000),
        INVALID(400, 400, 20_002),
        /** The client logs in again. */
        FORBIDDEN(403, 403, 10_001),
        NOT_FOUND(404, 404, 20_004),
        SERVICE_EXISTS(400, 400, 21_007),
        SERVICE_NOT_EMPTY(400, 400, 21_009),
        NOT_IMPLEMENTED(501, 501, 30_000),
        FAILED(500, 500, 30_000),
        UNAVAILABLE(503, 503, 30_000);

        /** The {@code errorCode} of a gRPC answer. */
        public final int grpc;

        public final int httpStatus;

        /** The {@code code} of a result of the HTTP API v2 and v3. */
        public final int result;

        Code(int grpc, int httpStatus, int result) {
            this.result = result;
            this.grpc = grpc;
            this.httpStatus = httpStatus;
        }
    }

    private final Code code;

    public NacosException(Code code, String message) {
        super(Excerpt.of(message, LONGEST_MESSAGE), null, false, false);
        this.code = code;
    }

    /** Converts any failure of a request, and logs those that are faults of this server. */
    public static NacosException of(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof NacosException refusal) {
            return refusal;
        }
        if (cause instanceof InvalidInstanceException || cause instanceof MalformedDocumentException) {
            return new NacosException(Code.INVALID, String.valueOf(cause.getMessage()));
        }
        if (cause instanceof RegistryFullException || cause instanceof NoRoomException) {
            return new NacosException(Code.UNAVAILABLE, String.valueOf(cause.getMessage()));
        }
        log.error("a Nacos request failed on a fault of this server; please report it", cause);
        return new NacosException(Code.FAILED, "a fault of this server; its log has the details");
    }

    public Code code() {
        return code;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
