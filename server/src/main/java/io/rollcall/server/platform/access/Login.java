package io.rollcall.server.platform.access;

/**
 * An accepted password, token, certificate or sign-in. {@link Credentials#recheck} tells later whether it is still
 * valid.
 */
public sealed interface Login permits AccessFile.Entry, Login.ByProof {
    /** The caller and its rights at the time of the check. */
    Identity identity();

    /** A login by token, certificate or sign-in. */
    record ByProof(Identity identity, ProofLogins.Held held) implements Login {}
}
