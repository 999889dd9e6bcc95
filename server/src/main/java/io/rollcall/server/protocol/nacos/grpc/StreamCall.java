package io.rollcall.server.protocol.nacos.grpc;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.naming.ClientKind;
import java.io.InputStream;

/** Reads the stream of a connection: the set-up, and then acknowledgements. The connection ends with its stream. */
final class StreamCall extends ServerCall.Listener<InputStream> {
    private static final int LONGEST_MESSAGE = 65_536;

    private final ServerCall<?, byte[]> call;
    private final GrpcSession session;
    private final GrpcSessions sessions;
    private boolean hasEnded;

    StreamCall(ServerCall<?, byte[]> call, GrpcSession session, GrpcSessions sessions) {
        this.call = call;
        this.session = session;
        this.sessions = sessions;
        call.sendHeaders(new Metadata());
        call.request(Integer.MAX_VALUE);
        if (session.hasStream.getAndSet(true)) {
            end(Status.INVALID_ARGUMENT.withDescription("a connection has only one stream"));
        }
    }

    @Override
    public void onMessage(InputStream unread) {
        if (hasEnded) {
            return;
        }
        try {
            byte[] message = Payload.read(unread);
            if (message.length > LONGEST_MESSAGE) {
                throw new MalformedDocumentException(
                        "a message on the stream has more than " + LONGEST_MESSAGE + " bytes");
            }
            read(Payload.decode(message));
            session.heard();
        } catch (MalformedDocumentException broken) {
            end(Status.INVALID_ARGUMENT.withDescription(broken.getMessage()));
        }
    }

    private void read(Payload payload) {
        if (payload.type().equals("NotifySubscriberResponse")) {
            Fields answer = Fields.parse(payload.body());
            if (answer.integer("resultCode", 200) == 200) {
                session.subscriber.acknowledged((long) answer.number("requestId", 0));
            }
        } else if (payload.type().equals("ConnectionSetupRequest") && !session.isSetUp()) {
            Fields setup = Fields.parse(payload.body());
            session.kind = ClientKind.of(setup.text("clientVersion"));
            session.instances.setClient(session.kind);
            if (session.kind.has(ClientKind.Trait.REPEATS_LATE)
                    && !"config".equals(setup.pairs("labels").get("module"))) {
                session.subscriber.expectLateSubscriptions();
            }
            if (session.kind.has(ClientKind.Trait.DISCARDS_OLDER_LISTS)) {
                session.subscriber.repeatFirstPushes();
            }
            sessions.setUp(session, call);
            // Clients without a table of abilities do not know the acknowledgement.
            if (setup.has("abilityTable")) {
                session.send(Messages.ABILITIES);
            }
        }
    }

    @Override
    public void onHalfClose() {
        end(Status.OK);
    }

    private void end(Status status) {
        if (!hasEnded) {
            hasEnded = true;
            session.end(call, status);
        }
    }

    @Override
    public void onComplete() {
        session.disconnect();
    }

    @Override
    public void onCancel() {
        session.disconnect();
    }
}
