package io.rollcall.server.protocol.nacos.grpc;

import static io.rollcall.server.protocol.nacos.grpc.Protobuf.field;
import static io.rollcall.server.protocol.nacos.grpc.Protobuf.join;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.rollcall.client.wire.MalformedDocumentException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Objects;

/**
 * The one protobuf message of the protocol, in both directions. Its six fields need no generated code:
 *
 * <pre>
 * Payload  { Metadata metadata = 2; Any body = 3; }
 * Metadata { string type = 3; map&lt;string, string&gt; headers = 7; }
 * Any      { bytes value = 2; }
 * </pre>
 *
 * @param type names the JSON document in the body, for example {@code InstanceRequest}
 * @param token the header {@code accessToken}; empty if there is none
 * @param app the header that names the application of a client; empty if there is none. No other header has a meaning here
 * @param body not copied
 */
@SuppressWarnings("ArrayRecordComponent") // Payloads are never compared.
public record Payload(String type, String token, String app, byte[] body) {
    /** A request of the client with its answer. */
    public static final MethodDescriptor<byte[], byte[]> REQUEST =
            method("Request/request", MethodDescriptor.MethodType.UNARY);

    /** One for each connection: the client's set-up, the node's requests and their acknowledgements. */
    public static final MethodDescriptor<byte[], byte[]> STREAM =
            method("BiRequestStream/requestBiStream", MethodDescriptor.MethodType.BIDI_STREAMING);

    private static final String TOKEN = "accessToken";
    private static final String APP = "app";

    public Payload(String type, String token, byte[] body) {
        this(type, token, "", body);
    }

    /** The methods carry bytes, so that a broken message gets an error of Nacos and not one of gRPC. */
    private static MethodDescriptor<byte[], byte[]> method(String name, MethodDescriptor.MethodType type) {
        MethodDescriptor.Marshaller<byte[]> bytes = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(byte[] message) {
                return new Outgoing(message);
            }

            @Override
            public byte[] parse(InputStream message) {
                return read(message);
            }
        };
        return MethodDescriptor.newBuilder(bytes, bytes)
                .setFullMethodName(name)
                .setType(type)
                .build();
    }

    /** Implements {@link Drainable}, because gRPC copies any other stream through a new buffer of 8 KiB. */
    private static final class Outgoing extends ByteArrayInputStream implements Drainable {
        Outgoing(byte[] message) {
            super(message);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            return (int) transferTo(target);
        }
    }

    /** The method for a server, whose calls {@link #read} each message themselves. gRPC would log a failure as an error. */
    static MethodDescriptor<InputStream, byte[]> unread(MethodDescriptor<byte[], byte[]> method) {
        MethodDescriptor.Marshaller<InputStream> unchanged = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(InputStream message) {
                return message;
            }

            @Override
            public InputStream parse(InputStream message) {
                return message;
            }
        };
        return method.toBuilder(unchanged, method.getResponseMarshaller()).build();
    }

    /** Returns the bytes of a message, or throws {@link MalformedDocumentException}. Only decompression can fail. */
    static byte[] read(InputStream message) {
        try {
            if (!(message instanceof KnownLength)) {
                return message.readAllBytes();
            }
            byte[] bytes = new byte[message.available()];
            message.readNBytes(bytes, 0, bytes.length);
            return bytes;
        } catch (IOException broken) {
            String why = Objects.requireNonNullElse(broken.getMessage(), "it ends early");
            throw new MalformedDocumentException(
                    "the gzip of the message cannot be read: " + why + "; send it without compression");
        }
    }

    /** Decodes a message, or throws {@link MalformedDocumentException}. */
    public static Payload decode(byte[] message) {
        Protobuf payload = new Protobuf(message);
        Protobuf metadata = payload.last(2);
        String token = "";
        String app = "";
        for (Protobuf header : metadata.all(7)) {
            String name = header.last(1).text();
            if (name.equalsIgnoreCase(TOKEN)) {
                token = header.last(2).text();
            } else if (name.equalsIgnoreCase(APP)) {
                app = header.last(2).text();
            }
        }
        return new Payload(
                metadata.last(3).text(), token, app, payload.last(3).last(2).copy());
    }

    public byte[] encode() {
        return join(head(join(field(3, type), header(TOKEN, token), header(APP, app)), body.length), body);
    }

    /** The bytes of a message that come before its body. */
    static byte[] head(String type, int bodyBytes) {
        return head(field(3, type), bodyBytes);
    }

    private static byte[] head(byte[] metadata, int bodyBytes) {
        byte[] value = Protobuf.head(2, bodyBytes);
        return join(field(2, metadata), Protobuf.head(3, value.length + bodyBytes), value);
    }

    private static byte[] header(String name, String value) {
        return value.isEmpty() ? new byte[0] : field(7, join(field(1, name), field(2, value)));
    }
}
