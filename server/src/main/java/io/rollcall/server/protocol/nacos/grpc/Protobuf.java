package io.rollcall.server.protocol.nacos.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.rollcall.client.wire.MalformedDocumentException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A protobuf message or one of its values. Only values with a length are read and written. */
record Protobuf(ByteString bytes) {
    /** Further values of a field are skipped. Clients send about ten headers. */
    private static final int MAX_REPETITIONS = 100;

    Protobuf(byte[] message) {
        this(UnsafeByteOperations.unsafeWrap(message));
    }

    /** The value of a field that is not repeated; empty if it is absent. */
    Protobuf last(int field) {
        List<Protobuf> values = all(field);
        return values.isEmpty() ? new Protobuf(ByteString.EMPTY) : values.getLast();
    }

    /** @throws MalformedDocumentException if this is no message */
    List<Protobuf> all(int field) {
        List<Protobuf> values = new ArrayList<>(2);
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == tag(field) && values.size() < MAX_REPETITIONS) {
                    values.add(new Protobuf(in.readBytes()));
                } else {
                    in.skipField(tag);
                }
            }
        } catch (IOException broken) {
            throw new MalformedDocumentException("the message is no protobuf payload: " + broken.getMessage());
        }
        return values;
    }

    private static int tag(int field) {
        return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    String text() {
        return bytes.toStringUtf8();
    }

    byte[] copy() {
        return bytes.toByteArray();
    }

    /** The bytes before a value of this length. */
    static byte[] head(int field, int length) {
        byte[] head =
                new byte[CodedOutputStream.computeTagSize(field) + CodedOutputStream.computeUInt32SizeNoTag(length)];
        CodedOutputStream out = CodedOutputStream.newInstance(head);
        try {
            out.writeUInt32NoTag(tag(field));
            out.writeUInt32NoTag(length);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return head;
    }

    static byte[] field(int field, String text) {
        return field(field, text.getBytes(UTF_8));
    }

    static byte[] field(int field, byte[] value) {
        return join(head(field, value.length), value);
    }

    static byte[] join(byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        ByteBuffer joined = ByteBuffer.allocate(length);
        for (byte[] part : parts) {
            joined.put(part);
        }
        return joined.array();
    }
}
