package io.rollcall.server.platform.access;

import io.rollcall.client.wire.Sha256;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.DigestException;
import java.security.MessageDigest;

/** The SHA-256 of an {@code Authorization} header. It is the key under which a node remembers checked credentials. */
record HeaderHash(long a, long b, long c, long d) {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final ThreadLocal<Workspace> WORKSPACE = ThreadLocal.withInitial(Workspace::new);

    /** Reused by all hashes of a thread, because creating a digest takes longer than using it. */
    private static final class Workspace {
        private final MessageDigest digest = Sha256.newDigest();
        private final byte[] hash = new byte[4 * Long.BYTES];
    }

    static HeaderHash of(byte[] buffer, int start, int end) {
        Workspace workspace = WORKSPACE.get();
        byte[] hash = workspace.hash;
        try {
            workspace.digest.update(buffer, start, end - start);
            workspace.digest.digest(hash, 0, hash.length);
        } catch (DigestException impossible) {
            throw new IllegalStateException("32 bytes are enough for a SHA-256", impossible);
        }
        return new HeaderHash((long) LONG.get(hash, 0), (long) LONG.get(hash, 8), (long) LONG.get(hash, 16), (long)
                LONG.get(hash, 24));
    }

    // The generated equals calls method handles, which the JVM's first compiler does not inline.
    @Override
    public boolean equals(Object other) {
        return other instanceof HeaderHash that && a == that.a && b == that.b && c == that.c && d == that.d;
    }

    @Override
    public int hashCode() {
        return (int) a;
    }
}
