package io.rollcall.replication.wire;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.replication.record.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Encodes and decodes the messages between nodes. Any thread may use it.
 *
 * <p>A message is one Smile array: the version of the format, the sender's release, the number of the message's
 * kind, the sender, and the fields of the kind in a fixed order. {@link WireLimits} limits its size.
 *
 * <p>For anything that is not a valid message, decoding throws {@link MalformedMessageException} and no other exception.
 */
public final class PeerCodec {
    /** A new field needs no new version; see {@link MessageWriter#since}. */
    private static final int VERSION = 2;

    /** Added to the number of a request's kind, this gives the number of its answer. */
    private static final int ANSWER = 10;

    private static final int DECLINED = 17;

    private PeerCodec() {}

    /** Encodes a request for a peer of this release or a later one. */
    public static byte[] encode(NodeId sender, PeerRequest request) {
        return encodeFor(Releases.CURRENT, sender, request);
    }

    /** Encodes an answer for a peer of this release or a later one. */
    public static byte[] encode(NodeId sender, long newestOfReceiver, PeerAnswer answer) {
        return encodeFor(Releases.CURRENT, sender, newestOfReceiver, answer);
    }

    public static byte[] encodeFor(int release, NodeId sender, PeerRequest request) {
        return message(release, sender, request.kind().number, request::write);
    }

    public static byte[] encodeFor(int release, NodeId sender, long newestOfReceiver, PeerAnswer answer) {
        return message(release, sender, number(answer), out -> answer.write(out.number(newestOfReceiver)));
    }

    private static int number(PeerAnswer answer) {
        for (PeerRequest.Kind kind : PeerRequest.Kind.ALL) {
            if (kind.answerType.isInstance(answer)) {
                return ANSWER + kind.number;
            }
        }
        return DECLINED;
    }

    private static byte[] message(int release, NodeId sender, int number, MessageWriter.Fields fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
        try (MessageWriter out = new MessageWriter(bytes, release)) {
            out.open(VERSION).number(Releases.CURRENT);
            fields.write(out.number(number).node(sender));
            out.end();
        } catch (IOException impossible) {
            throw new UncheckedIOException("a message of values that were checked cannot be written", impossible);
        }
        return bytes.toByteArray();
    }

    /** Decodes a request of that kind. */
    public static FromPeer<PeerRequest> decodeRequest(PeerRequest.Kind kind, byte[] bytes)
            throws MalformedMessageException {
        return decode(bytes, in -> {
            long number = in.number("kind of the message");
            if (number != kind.number) {
                throw in.refusal("message " + number + " is no request of kind " + kind);
            }
            return new FromPeer<>(in.node("sender"), in.release(), 0, kind.request.read(in));
        });
    }

    /** Decodes an answer to a request of that kind. */
    public static FromPeer<PeerAnswer> decodeAnswer(PeerRequest.Kind kind, byte[] bytes)
            throws MalformedMessageException {
        return decode(bytes, in -> {
            long number = in.number("kind of the message");
            NodeId sender = in.node("sender");
            long newestOfReceiver = in.number("newest incarnation");
            if (number != DECLINED && number != ANSWER + kind.number) {
                throw in.refusal("message " + number + " is no response to " + kind);
            }
            return new FromPeer<>(
                    sender,
                    in.release(),
                    newestOfReceiver,
                    number == DECLINED ? PeerAnswer.Declined.read(in) : kind.answer.read(in));
        });
    }

    private static <T> T decode(byte[] bytes, MessageReader.Reading<T> content) throws MalformedMessageException {
        if (bytes.length > WireLimits.MESSAGE_BYTES) {
            throw new MalformedMessageException(
                    "the message has " + bytes.length + " bytes, more than " + WireLimits.MESSAGE_BYTES);
        }
        try (MessageReader in = new MessageReader(bytes)) {
            return decode(in, content);
        } catch (MalformedMessageException refused) {
            throw refused;
        } catch (IOException broken) {
            throw new MalformedMessageException("the message is broken: " + reason(broken), broken);
        }
    }

    private static <T> T decode(MessageReader in, MessageReader.Reading<T> content) throws IOException {
        try {
            in.open("message");
            long version = in.number("version");
            if (version != VERSION) {
                throw in.refusal("form " + version + " of messages is not known here, only " + VERSION);
            }
            in.readRelease();
            T read = content.read(in);
            in.end("message");
            in.nothingMore();
            return read;
        } catch (MalformedMessageException refused) {
            throw refused;
        } catch (IOException | IllegalArgumentException broken) {
            throw in.refusal(reason(broken), broken);
        }
    }

    private static String reason(Exception broken) {
        return Excerpt.of(String.valueOf(broken.getMessage()), 200);
    }
}
