package io.rollcall.raft.transport.link;

/**
 * One message on a connection.
 *
 * @param kind a request of this kind, if it is not negative; otherwise one of the constants
 * @param id connects an answer with its request; 0 for a notice and for {@link #PROGRESS}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Message(int kind, int id, byte[] body) {
    static final int ANSWER = -1;
    /** The request failed. The body is the reason, as text. */
    static final int FAILURE = -2;
    /** Needs no answer. */
    static final int NOTICE = -3;

    /** The answer to no request: says that a long request is arriving. */
    static final Message PROGRESS = new Message(ANSWER, 0, new byte[0]);

    static Message notice(byte[] body) {
        return new Message(NOTICE, 0, body);
    }
}
