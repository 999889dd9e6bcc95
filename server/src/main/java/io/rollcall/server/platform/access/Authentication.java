package io.rollcall.server.platform.access;

/** The result of checking the credentials of a request. */
public sealed interface Authentication {
    record Known(Login login) implements Authentication {}

    /**
     * A token, a certificate or a sign-in was not accepted.
     *
     * @param name the owner of a valid proof; else empty
     */
    record RefusedProof(Kind kind, String name, String cause) implements Authentication {
        public enum Kind {
            INVALID,
            /** The token, certificate or sign-in is valid, but no line of the access file matches it. */
            NO_LINE,
            /** The proof cannot be checked now. */
            UNAVAILABLE
        }

        static RefusedProof invalid(String cause) {
            return new RefusedProof(Kind.INVALID, "", cause);
        }
    }

    /** The credentials were not accepted. */
    enum Refused implements Authentication {
        /** The request has no credentials. */
        NOTHING_SENT,
        /** No line of the access file has them. */
        UNKNOWN,
        /** Too many wrong passwords came from this address for this name. */
        TOO_MANY_WRONG,
        /** Too many other passwords are waiting for their check. */
        BUSY
    }

    default boolean isInvalidProof() {
        return this instanceof RefusedProof refused && refused.kind == RefusedProof.Kind.INVALID;
    }
}
