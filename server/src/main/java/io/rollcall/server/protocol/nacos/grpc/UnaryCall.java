package io.rollcall.server.protocol.nacos.grpc;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;

/** One request and its answer. A long answer counts in the heap budget until the network has taken it. Thread-safe. */
final class UnaryCall extends ServerCall.Listener<InputStream> {
    /** The answers to changes are shorter, so they are never refused. */
    private static final int SHORT_BYTES = 1_024;

    private final ServerCall<?, byte[]> call;
    private final GrpcSession session;
    private final GrpcRequests requests;
    private final HeapBudget budget;
    private boolean hasRequest;
    private boolean isAnswered;
    private int unreadBytes;

    UnaryCall(ServerCall<?, byte[]> call, GrpcSession session, GrpcRequests requests, HeapBudget budget) {
        this.call = call;
        this.session = session;
        this.requests = requests;
        this.budget = budget;
        // A second message ends the call. Otherwise gRPC would keep it outside the budget.
        call.request(2);
    }

    @Override
    public void onMessage(InputStream message) {
        if (hasRequest) {
            refuse("this method takes one message");
            return;
        }
        hasRequest = true;
        try {
            CompletableFuture<Void> _ = requests.answer(session, Payload.read(message), call::isCancelled)
                    .thenAccept(this::answer);
        } catch (MalformedDocumentException broken) {
            refuse(String.valueOf(broken.getMessage()));
        }
    }

    @Override
    public void onHalfClose() {
        if (!hasRequest) {
            refuse("the call has no message");
        }
    }

    private void refuse(String why) {
        answer(Messages.error(new NacosException(NacosException.Code.INVALID, why)));
    }

    private synchronized void answer(byte[] message) {
        if (isAnswered) {
            return;
        }
        isAnswered = true;
        byte[] answer = message;
        if (message.length > SHORT_BYTES) {
            if (budget.tryTake(Share.UNREAD_ANSWERS, message.length)) {
                unreadBytes = message.length;
                session.reader.answerBegins();
            } else {
                answer = Messages.error(
                        new NacosException(NacosException.Code.UNAVAILABLE, budget.refuse(Share.UNREAD_ANSWERS)));
            }
        }
        call.sendHeaders(new Metadata());
        call.sendMessage(answer);
        call.close(Status.OK, new Metadata());
    }

    @Override
    public synchronized void onComplete() {
        isAnswered = true;
        if (unreadBytes > 0) {
            budget.giveBack(Share.UNREAD_ANSWERS, unreadBytes);
            session.reader.answerEnds();
            unreadBytes = 0;
        }
    }

    @Override
    public void onCancel() {
        onComplete();
    }
}
