package io.rollcall.server.protocol;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads files from the class path, which the server sends unchanged. */
public final class ClassPathFile {
    private ClassPathFile() {}

    /** Reads a file that lies in the package of the given class. */
    public static byte[] read(Class<?> beside, String name) {
        try (InputStream in = beside.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing in this build");
            }
            return in.readAllBytes();
        } catch (IOException broken) {
            throw new UncheckedIOException(name + " cannot be read from this build", broken);
        }
    }
}
