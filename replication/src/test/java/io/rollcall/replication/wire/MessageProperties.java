package io.rollcall.replication.wire;

/** Properties of the codec that hold for any bytes; a violation throws. Used by the tests and by a fuzzer. */
final class MessageProperties {
    private MessageProperties() {}

    /** The bytes decode to a request that survives encoding and decoding, or they are refused with a message. */
    static void holdForRequest(PeerRequest.Kind kind, byte[] bytes) {
        FromPeer<PeerRequest> read;
        try {
            read = PeerCodec.decodeRequest(kind, bytes);
        } catch (MalformedMessageException refused) {
            requireWords(refused);
            return;
        }
        try {
            byte[] again = PeerCodec.encode(read.sender(), read.message());
            require(PeerCodec.decodeRequest(kind, again).equals(fromThisRelease(read)), read);
        } catch (MalformedMessageException refused) {
            throw new IllegalStateException("refused what was read before: " + read, refused);
        }
    }

    /** The same property for answers. */
    static void holdForAnswer(PeerRequest.Kind kind, byte[] bytes) {
        FromPeer<PeerAnswer> read;
        try {
            read = PeerCodec.decodeAnswer(kind, bytes);
        } catch (MalformedMessageException refused) {
            requireWords(refused);
            return;
        }
        try {
            byte[] again = PeerCodec.encode(read.sender(), read.newestOfReceiver(), read.message());
            require(PeerCodec.decodeAnswer(kind, again).equals(fromThisRelease(read)), read);
        } catch (MalformedMessageException refused) {
            throw new IllegalStateException("refused what was read before: " + read, refused);
        }
    }

    private static <M> FromPeer<M> fromThisRelease(FromPeer<M> read) {
        return new FromPeer<>(read.sender(), Releases.CURRENT, read.newestOfReceiver(), read.message());
    }

    private static void require(boolean holds, Object read) {
        if (!holds) {
            throw new IllegalStateException("is not the same when written and read again: " + read);
        }
    }

    private static void requireWords(MalformedMessageException refused) {
        String words = refused.getMessage();
        if (words == null || words.isEmpty() || words.length() > 1_000) {
            throw new IllegalStateException("refused in no words, or in too many", refused);
        }
    }
}
