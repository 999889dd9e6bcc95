package io.rollcall.server.protocol.nacos.grpc;

import io.rollcall.server.protocol.nacos.config.ConfigName;
import io.rollcall.server.protocol.nacos.config.NoConfig;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import java.net.InetAddress;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Answers gRPC requests for configuration, without a login. Each answer has the type that belongs to its request: after
 * an {@code ErrorResponse}, the Java client repeats the request, logs each attempt, and opens a new connection.
 */
record ConfigRequests(NoConfig noConfig) {
    private static final String READ = "ConfigQueryRequest";
    private static final String LISTEN = "ConfigBatchListenRequest";

    private static final Map<String, String> ANSWER_TYPES = Map.of(
            READ,
            "ConfigQueryResponse",
            LISTEN,
            "ConfigChangeBatchListenResponse",
            "ConfigPublishRequest",
            "ConfigPublishResponse",
            "ConfigRemoveRequest",
            "ConfigRemoveResponse");

    /** A longer request is answered but not parsed, because its sender has not logged in. */
    private static final int LONGEST_PARSED_BYTES = 65_536;

    /** The error code is 0 for a success. */
    record Answer(String type, int errorCode) {
        byte[] encode() {
            return errorCode == 0 ? Messages.noConfigChanged(type) : Messages.error(type, errorCode, NoConfig.WHY);
        }
    }

    static boolean handles(Payload payload) {
        return ANSWER_TYPES.containsKey(payload.type());
    }

    Answer answer(InetAddress client, Payload payload) {
        Fields request =
                payload.body().length > LONGEST_PARSED_BYTES ? Fields.of(Map.of()) : Fields.parse(payload.body());
        int errorCode = switch (payload.type()) {
            case READ -> noConfig.read(client, ConfigName.of(request)).grpc;
            case LISTEN -> listen(client, request);
            default -> write(client, request);
        };
        return new Answer(ANSWER_TYPES.getOrDefault(payload.type(), ""), errorCode);
    }

    /** Succeeds without a change. The client repeats a failed request after 50 ms. */
    private int listen(InetAddress client, Fields request) {
        if (request.flag("listen", true) && request.has("configListenContexts")) {
            noConfig.note(
                    client, request.objects("configListenContexts").stream().map(ConfigName::of));
        }
        return 0;
    }

    private int write(InetAddress client, Fields request) {
        noConfig.note(client, Stream.of(ConfigName.of(request)));
        return NacosException.Code.UNSUPPORTED.grpc;
    }
}
