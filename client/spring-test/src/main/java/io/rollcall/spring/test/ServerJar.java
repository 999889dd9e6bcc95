package io.rollcall.spring.test;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The jar of the server, which this module contains as a resource. A class loader of its own keeps the server's
 * libraries apart from those of the application under test.
 */
final class ServerJar {
    private static final String NODE = "io.rollcall.server.cli.serve.EmbeddedNode";

    private ServerJar() {}

    /**
     * @param nacos 0 if the node serves no Nacos clients
     * @param isDelivered waits briefly, and tells whether all watchers know each change so far
     */
    record Running(int main, int nacos, BooleanSupplier isDelivered) {}

    /** Starts a node, which runs until the JVM ends. */
    static Running start(boolean servesNacos) {
        Thread caller = Thread.currentThread();
        ClassLoader before = caller.getContextClassLoader();
        try {
            // Stays open: the node loads classes until the JVM ends.
            ClassLoader server = new URLClassLoader(new URL[] {unpacked()}, ClassLoader.getPlatformClassLoader());
            // The server's libraries look for their services here, also on threads that the node starts.
            caller.setContextClassLoader(server);
            @SuppressWarnings("unchecked") // Only types of the JDK are the same in both class loaders.
            var node = (Function<Boolean, List<Integer>>)
                    server.loadClass(NODE).getConstructor().newInstance();
            List<Integer> ports = node.apply(servesNacos);
            return new Running(ports.get(0), ports.get(1), (BooleanSupplier) node);
        } catch (ReflectiveOperationException wrongJar) {
            throw new IllegalStateException("rollcall.jar in this module is broken", wrongJar);
        } catch (UnsupportedClassVersionError older) {
            throw new IllegalStateException(
                    "@WithRollcall needs Java 25 or later, but the tests run on Java " + Runtime.version()
                            + ". Run them on a newer JDK; the application can keep its target version",
                    older);
        } finally {
            caller.setContextClassLoader(before);
        }
    }

    /** Copies the jar to a file, because Java loads no classes from a jar within a jar. */
    static URL unpacked() {
        try (InputStream jar = ServerJar.class.getResourceAsStream("rollcall.jar")) {
            if (jar == null) {
                throw new IllegalStateException("this module was built without rollcall.jar; run mvn package");
            }
            Path file = Files.createTempFile("rollcall", ".jar");
            file.toFile().deleteOnExit();
            Files.copy(jar, file, StandardCopyOption.REPLACE_EXISTING);
            return file.toUri().toURL();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot copy rollcall.jar to the directory for temporary files", failed);
        }
    }
}
