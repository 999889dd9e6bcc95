package io.rollcall.raft.transport;

import io.rollcall.raft.transport.link.FailedRequestException;
import io.rollcall.raft.transport.link.MemberLink;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Reads the answers of other members, and gives their failures the types that the engine expects. Stateless. */
public final class MemberAnswers {
    private MemberAnswers() {}

    @FunctionalInterface
    public interface Decoder<T> {
        T read(byte[] bytes) throws IOException;
    }

    public static RaftClientReply clientReply(byte[] bytes) throws IOException {
        return ClientProtoUtils.toRaftClientReply(RaftClientReplyProto.parseFrom(bytes));
    }

    public static <T> CompletableFuture<T> call(
            MemberLink link, MemberCall call, MessageLite request, Decoder<T> answer) {
        return link.request(call.kind(), request.toByteArray()).thenApply(bytes -> {
            try {
                return answer.read(bytes);
            } catch (IOException unreadable) {
                throw new CompletionException(unreadable);
            }
        });
    }

    public static <T> T await(CompletableFuture<T> answer, Duration within) throws IOException {
        try {
            return answer.get(within.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw new TimeoutIOException("no response in time", late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        } catch (ExecutionException failed) {
            throw failure(failed);
        }
    }

    /** Waits as long as the member answers other requests, each within {@code silence}. */
    static <T> T awaitWhileAlive(MemberLink link, CompletableFuture<T> answer, Duration silence) throws IOException {
        while (true) {
            // This request only tests whether the member responds, so its kind does not matter.
            CompletableFuture<?> sign = link.request(MemberCall.LEADER_LOST.kind(), new byte[0]);
            try {
                return await(answer, silence);
            } catch (TimeoutIOException late) {
                if (!sign.isDone() || answer.isCompletedExceptionally()) {
                    throw late;
                }
            }
        }
    }

    /** The reason for a failed request, with the type that callers distinguish. */
    public static IOException failure(Throwable failed) {
        Throwable cause = failed;
        while ((cause instanceof ExecutionException || cause instanceof CompletionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof FailedRequestException) {
            if (message.startsWith(MemberRequests.NOT_READY)) {
                return new ServerNotReadyException(message.substring(MemberRequests.NOT_READY.length()));
            }
            // Another member sends only the text of the engine's exception.
            if (message.endsWith(" due to NOPROGRESS")) {
                return new ReconfigurationTimeoutException(message);
            }
            if (message.startsWith("Reconfiguration is already in progress")) {
                return new ReconfigurationInProgressException(message);
            }
        }
        return cause instanceof IOException known ? known : new IOException(message, cause);
    }
}
