package io.rollcall.server.protocol.nacos.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.MalformedDocumentException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;

/** Entry point of a fuzzer for Nacos's gRPC messages. Each input must be refused, or survive a second encoding. */
public final class ProtobufFuzz {
    private ProtobufFuzz() {}

    public static Map<String, byte[]> seeds() {
        byte[] body = ("{\"serviceName\":\"" + "x".repeat(130) + "\"}").getBytes(StandardCharsets.UTF_8);
        return Map.of(
                "headers",
                new Payload("InstanceRequest", "token", "shop", body).encode(),
                "other-wire-types",
                HexFormat.of().parseHex("089601" + "210102030405060708" + "2d01020304"));
    }

    public static void fuzzerTestOneInput(byte[] message) {
        Payload payload;
        try {
            payload = Payload.decode(message);
        } catch (MalformedDocumentException refused) {
            assertThat(refused).hasMessageStartingWith("the message is no protobuf payload: ");
            return;
        }
        assertThat(payload.body()).hasSizeLessThanOrEqualTo(message.length);
        assertThat(Payload.decode(payload.encode()))
                .extracting(Payload::type, Payload::token, Payload::app, Payload::body)
                .containsExactly(payload.type(), payload.token(), payload.app(), payload.body());
    }
}
