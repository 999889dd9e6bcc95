package io.rollcall.server.protocol.nacos.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.MalformedDocumentException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.WireFormat;
import org.apache.ratis.thirdparty.io.grpc.KnownLength;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;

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
 * @param token the header {@code accessToken}; empty if there is none. No other header has a meaning here
 * @param body not copied
 */
@SuppressWarnings("ArrayRecordComponent") // Payloads are never compared.
public record Payload(String type, String token, byte[] body) {
    /** A request of the client with its answer. */
    public static final MethodDescriptor<byte[], byte[]> REQUEST =
            method("Request/request", MethodDescriptor.MethodType.UNARY);

    /** One for each connection: the client's set-up, the node's requests and their acknowledgements. */
    public static final MethodDescriptor<byte[], byte[]> STREAM =
            method("BiRequestStream/requestBiStream", MethodDescriptor.MethodType.BIDI_STREAMING);

    /** Further values of a field are skipped. Clients send about ten headers. */
    private static final int MAX_REPETITIONS = 100;

    private static final String TOKEN = "accessToken";
    private static final byte[] ABSENT = new byte[0];

    /** The methods carry bytes, so that a broken message gets an error of Nacos and not one of gRPC. */
    private static MethodDescriptor<byte[], byte[]> method(String name, MethodDescriptor.MethodType type) {
        MethodDescriptor.Marshaller<byte[]> bytes = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(byte[] message) {
                return new ByteArrayInputStream(message);
            }

            @Override
            public byte[] parse(InputStream message) {
                try {
                    return message instanceof KnownLength
                            ? message.readNBytes(message.available())
                            : message.readAllBytes();
                } catch (IOException broken) {
                    throw new UncheckedIOException(broken);
                }
            }
        };
        return MethodDescriptor.newBuilder(bytes, bytes)
                .setFullMethodName(name)
                .setType(type)
                .build();
    }

    /** Decodes a message, or throws {@link MalformedDocumentException}. */
    public static Payload decode(byte[] message) {
        try {
            byte[] metadata = last(message, 2);
            String token = "";
            for (byte[] header : all(metadata, 7)) {
                if (new String(last(header, 1), UTF_8).equalsIgnoreCase(TOKEN)) {
                    token = new String(last(header, 2), UTF_8);
                }
            }
            return new Payload(new String(last(metadata, 3), UTF_8), token, last(last(message, 3), 2));
        } catch (IOException broken) {
            throw new MalformedDocumentException(
                    "the message is no protobuf payload: " + Excerpt.of(String.valueOf(broken.getMessage()), 100));
        }
    }

    private static byte[] last(byte[] message, int field) throws IOException {
        List<byte[]> values = all(message, field);
        return values.isEmpty() ? ABSENT : values.get(values.size() - 1);
    }

    private static List<byte[]> all(byte[] message, int field) throws IOException {
        List<byte[]> values = new ArrayList<>(2);
        CodedInputStream in = CodedInputStream.newInstance(message);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == (field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED) && values.size() < MAX_REPETITIONS) {
                values.add(in.readByteArray());
            } else if (!in.skipField(tag)) {
                throw new IOException("a group ends that has not begun");
            }
        }
        return values;
    }

    public byte[] encode() {
        try {
            ByteArrayOutputStream metadata = new ByteArrayOutputStream();
            CodedOutputStream fields = CodedOutputStream.newInstance(metadata, 64);
            fields.writeString(3, type);
            if (!token.isEmpty()) {
                begin(
                        fields,
                        7,
                        CodedOutputStream.computeStringSize(1, TOKEN) + CodedOutputStream.computeStringSize(2, token));
                fields.writeString(1, TOKEN);
                fields.writeString(2, token);
            }
            fields.flush();
            byte[] head = metadata.toByteArray();
            int any = CodedOutputStream.computeByteArraySize(2, body);
            byte[] message = new byte
                    [CodedOutputStream.computeByteArraySize(2, head)
                            + CodedOutputStream.computeUInt32Size(3, any)
                            + any];
            CodedOutputStream out = CodedOutputStream.newInstance(message);
            out.writeByteArray(2, head);
            begin(out, 3, any);
            out.writeByteArray(2, body);
            return message;
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
    }

    /** Begins a nested message of a known length. */
    private static void begin(CodedOutputStream out, int field, int length) throws IOException {
        out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.writeUInt32NoTag(length);
    }
}
