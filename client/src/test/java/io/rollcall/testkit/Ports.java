package io.rollcall.testkit;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Finds free ports on loopback. They are below the range that the system uses for outgoing connections: one of these
 * could otherwise take the port of a killed process before it restarts. A lock on one byte of a shared file reserves
 * each port until this JVM ends, so that no other test gets it while it is not bound.
 */
public final class Ports {
    private static final int FIRST = 15_000;
    private static final int END = 32_000;

    private static final FileChannel RESERVATIONS = openReservations();
    // The garbage collector closes a socket without a reference.
    private static final List<Closeable> RESERVED = new CopyOnWriteArrayList<>();

    private static final Map<Integer, FileLock> LOCKS = new ConcurrentHashMap<>();

    private Ports() {}

    /** Ends the reservation of a port that nothing uses any more. Only a test that takes thousands needs this. */
    public static void release(int port) {
        try {
            Objects.requireNonNull(LOCKS.remove(port), "the port is not reserved")
                    .release();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public static int free() {
        return freeAt("127.0.0.1");
    }

    /** Returns distinct free ports. */
    public static List<Integer> free(int count) {
        return Stream.generate(Ports::free).limit(count).toList();
    }

    /** Returns a free port, and also reserves the one {@code distance} above it. */
    public static int freePair(int distance) {
        return Stream.generate(Ports::free)
                .filter(port -> port + distance < END && reserve("127.0.0.1", port + distance))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a port that is free at the given loopback address. */
    public static int freeAt(String address) {
        SplittableRandom random = new SplittableRandom();
        for (int tries = 0; tries < END; tries++) {
            int port = random.nextInt(FIRST, END);
            if (reserve(address, port)) {
                return port;
            }
        }
        throw new IllegalStateException("no free port at " + address);
    }

    /** Returns a port that refuses connections. A connected socket holds it until this JVM ends. */
    public static int refusing() {
        try {
            // A socket that is only bound would do on Linux, but other systems may ignore a connection to it.
            InetAddress loopback = InetAddress.getLoopbackAddress();
            return reserved(new Socket(loopback, silent(), loopback, 0)).getLocalPort();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns a port that takes up to 128 connections and never answers, until this JVM ends. */
    public static int silent() {
        try {
            return reserved(new ServerSocket(0, 128, InetAddress.getLoopbackAddress()))
                    .getLocalPort();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static <T extends Closeable> T reserved(T socket) {
        RESERVED.add(socket);
        return socket;
    }

    private static boolean reserve(String address, int port) {
        try {
            FileLock lock = RESERVATIONS.tryLock(port, 1, false);
            if (lock == null) {
                return false;
            }

            new ServerSocket(port, 1, InetAddress.getByName(address)).close();
            LOCKS.put(port, lock);
            return true;
        } catch (OverlappingFileLockException | BindException taken) {
            return false;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static FileChannel openReservations() {
        Path file = Path.of(System.getProperty("java.io.tmpdir"), "rollcall-ports-" + System.getProperty("user.name"));
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
