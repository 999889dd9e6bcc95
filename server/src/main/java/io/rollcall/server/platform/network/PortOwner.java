package io.rollcall.server.platform.network;

import io.rollcall.client.wire.Excerpt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A process that listens on a port. Found on Linux only, and only if this user may look at it. */
public record PortOwner(String pid, String command) {
    private static final Path PROC = Path.of("/proc");
    private static final int MAX_COMMAND_LENGTH = 100;
    private static final String LISTENS = "0A";
    private static final Pattern NODE = Pattern.compile("-jar \\S*rollcall[^ /]*\\.jar|io\\.rollcall\\.server\\.Main ");

    /** Columns of {@code /proc/net/tcp}. */
    private static final int ADDRESS = 1;

    private static final int STATE = 3;
    private static final int INODE = 9;

    public static Optional<PortOwner> of(int port) {
        try (Stream<Path> files = Files.list(PROC)) {
            List<String> sockets = sockets(port);
            for (Path file : files.toList()) {
                String name = String.valueOf(file.getFileName());
                if (name.matches("[0-9]+") && hasOpen(file, sockets)) {
                    return Optional.of(new PortOwner(name, command(file)));
                }
            }
        } catch (IOException otherSystem) {
            // The finding then says less.
        }
        return Optional.empty();
    }

    private static List<String> sockets(int port) throws IOException {
        List<String> sockets = new ArrayList<>();
        for (Path table : List.of(PROC.resolve("net/tcp"), PROC.resolve("net/tcp6"))) {
            // A machine without IPv6 has only the first one.
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] columns = line.strip().split(" +", -1);
                if (columns[ADDRESS].endsWith(String.format(":%04X", port)) && columns[STATE].equals(LISTENS)) {
                    sockets.add("socket:[" + columns[INODE] + "]");
                }
            }
        }
        return sockets;
    }

    public static boolean hasOpen(Path process, List<String> sockets) {
        try (Stream<Path> files = Files.list(process.resolve("fd"))) {
            return files.map(PortOwner::target).anyMatch(sockets::contains);
        } catch (IOException | UncheckedIOException endedOrForbidden) {
            return false;
        }
    }

    /** A busy process closes descriptors while they are listed. */
    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "";
        }
    }

    private static String command(Path process) throws IOException {
        return new String(Files.readAllBytes(process.resolve("cmdline")), StandardCharsets.UTF_8)
                .replace('\0', ' ')
                .strip();
    }

    public boolean isNode() {
        return NODE.matcher(command).find();
    }

    @Override
    public String toString() {
        return "process " + pid + " (" + (isNode() ? "a Rollcall node" : Excerpt.of(command, MAX_COMMAND_LENGTH)) + ")";
    }
}
