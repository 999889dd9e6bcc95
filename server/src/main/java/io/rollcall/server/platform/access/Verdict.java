package io.rollcall.server.platform.access;

/** The result of checking the credentials of a request. */
public sealed interface Verdict {
    /** The credentials belong to this line of the access file. */
    record Known(AccessFile.Entry entry) implements Verdict {}

    /** The credentials were not accepted. */
    enum Refused implements Verdict {
        /** The request has no credentials. */
        NOTHING_SENT,
        /** No line of the access file has them. */
        UNKNOWN,
        /** Too many wrong passwords came from this address for this name. */
        TOO_MANY_WRONG,
        /** Too many other passwords are waiting for their check. */
        BUSY
    }
}
