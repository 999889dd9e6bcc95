package io.rollcall.client.internal.net;

/** An HTTP answer with its complete body. */
@SuppressWarnings("ArrayRecordComponent") // never modified or compared
public record WholeAnswer(AnswerHead head, byte[] body) {
    public int status() {
        return head.status();
    }
}
