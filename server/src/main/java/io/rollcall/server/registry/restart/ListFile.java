package io.rollcall.server.registry.restart;

import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.files.DataFolder;
import io.rollcall.server.platform.files.SyncedFile;
import io.rollcall.server.registry.restart.ListFormat.Header;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Checksum;

/**
 * The file with the last list of a node. Changes are appended, so their cost does not depend on the size of the
 * registry. Neither reading nor writing holds more than one statement in memory. Not thread-safe.
 */
public final class ListFile {
    /** After a longer time, too many of the addresses may belong to other programs. */
    static final Duration LONGEST_DOWNTIME = Duration.ofHours(1);

    /** The file is replaced once the appended entries exceed both this and the rest of it. */
    private static final long SMALL_BYTES = 1 << 20;

    private static final int BUFFER_BYTES = 1 << 16;

    private final Path path;

    /** An empty file that exists while the list is incomplete. The format of the list has no field for that. */
    private final Path incomplete;

    private final InstantSource wall;
    private final Duration maxAge;

    /** Of the entries that this process has written. */
    private final Checksum checksum = new CRC32C();

    private long length;

    /** The length after the last {@link #replace}; negative unless the file on the disk continues from there. */
    private long replacedLength = -1;

    /** How clients reach a node. The clients of a node at another address are not those of the list. */
    public record Address(int port, boolean needsTls) {
        @Override
        public String toString() {
            return (needsTls ? "https" : "http") + " at port " + port;
        }
    }

    public ListFile(Config config, InstantSource wall) {
        this(config, "list", wall, LONGEST_DOWNTIME);
    }

    /** @param kind the end of the file's name */
    ListFile(Config config, String kind, InstantSource wall, Duration maxAge) {
        this.path = config.nodeFile(kind);
        this.incomplete = config.nodeFile(kind + ".incomplete");
        this.wall = wall;
        this.maxAge = maxAge;
    }

    public Path path() {
        return path;
    }

    /** The entries of one write. The header counts all of them or none. */
    @FunctionalInterface
    interface Content {
        void writeTo(ListFormat.Output out) throws IOException;
    }

    /** @throws UnusableListException if the file is damaged or too old, or has another address */
    SavedList open(Address address) throws IOException {
        FileChannel file = FileChannel.open(path);
        try {
            if (file.size() == 0) {
                throw new UnusableListException("it is damaged, or the last run could not write it");
            }
            Header header = Header.read(Channels.newInputStream(file));
            requireCurrent(header, address);
            return new SavedList(file, header, Duration.ofMillis(Math.max(0, wall.millis() - header.aliveAtMillis())));
        } catch (IOException unusable) {
            file.close();
            throw unusable;
        }
    }

    /** Passes on each listed instance, with the time for which the node was down. Throws as {@link #open} does. */
    void read(Address address, BiConsumer<SavedInstance, Duration> action) throws IOException {
        try (SavedList list = open(address)) {
            list.forEachListed(saved -> action.accept(saved, list.downtime()));
        }
    }

    private void requireCurrent(Header header, Address address) throws UnusableListException {
        if (!header.address().equals(address)) {
            throw new UnusableListException(
                    "the node served " + header.address() + " then, and serves " + address + " now");
        }
        Duration down = Duration.ofMillis(wall.millis() - header.aliveAtMillis());
        if (down.abs().compareTo(down.isNegative() ? LONGEST_DOWNTIME : maxAge) > 0) {
            throw new UnusableListException(
                    down.isNegative()
                            ? "the clock is " + down.negated().toMinutes() + " minutes behind the time of the file"
                            : "the node was down for " + down.toMinutes() + " minutes, which is more than "
                                    + (maxAge.equals(LONGEST_DOWNTIME) ? "an hour" : maxAge.toMinutes()));
        }
    }

    /**
     * Tries what {@link #append} and {@link #replace} need, and leaves the list as it is. A read-only disk keeps a list
     * that the last run could neither update nor {@link #discard}.
     *
     * @throws NoSuchFileException if there is no list
     * @throws UnusableListException if this process cannot write it
     */
    void requireWritable() throws IOException {
        try {
            FileChannel.open(path, StandardOpenOption.WRITE).close();
            Path part = SyncedFile.temporary(path);
            // A running node may be writing this file, if this process was started by mistake.
            if (!Files.isRegularFile(part)) {
                Files.delete(Files.createFile(part));
            }
        } catch (NoSuchFileException none) {
            throw none;
        } catch (IOException failed) {
            throw new UnusableListException("it cannot be written (" + failed + "), so it may lack changes");
        }
    }

    /** Makes the list unusable. An empty file needs no right to the directory, and still shows that the node has run. */
    void discard() throws IOException {
        replacedLength = -1;
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            file.truncate(0).force(true);
        } catch (IOException readOnly) {
            Files.deleteIfExists(path);
        }
    }

    /** False if the node wrote the list while instances were still registering again. */
    boolean isComplete() {
        return !Files.exists(incomplete);
    }

    void markIncomplete() throws IOException {
        if (isComplete()) {
            DataFolder.createFor(incomplete);
            Files.createFile(incomplete);
            SyncedFile.syncFolderOf(incomplete);
        }
    }

    void markComplete() throws IOException {
        Files.deleteIfExists(incomplete);
    }

    /** Whether {@link #append} may be called. Otherwise the file must be replaced. */
    boolean takesAppends() {
        return replacedLength >= 0 && length - replacedLength <= Math.max(SMALL_BYTES, replacedLength);
    }

    /** Replaces the file in one step by the given content. */
    void replace(Address address, Content content) throws IOException {
        replacedLength = -1;
        length = 0;
        checksum.reset();
        DataFolder.createFor(path);
        SyncedFile.replace(path, file -> {
            writeEntries(file, content);
            writeHeader(file, address);
        });
        replacedLength = length;
    }

    /** Adds entries, and notes that the node runs. */
    void append(Address address, Content content) throws IOException {
        long replaced = replacedLength;
        replacedLength = -1;
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            long before = length;
            writeEntries(file, content);
            if (length > before) {
                // After a power failure, the header must not count entries that the disk lacks.
                file.force(false);
            }
            writeHeader(file, address);
        }
        replacedLength = replaced;
    }

    private void writeEntries(FileChannel file, Content content) throws IOException {
        OutputStream end = Channels.newOutputStream(file.position(Header.BYTES + length));
        DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(new CheckedOutputStream(end, checksum), BUFFER_BYTES));
        content.writeTo(new ListFormat.Output(out, wall.millis()));
        out.flush();
        length = file.position() - Header.BYTES;
    }

    private void writeHeader(FileChannel file, Address address) throws IOException {
        ByteBuffer header = new Header(address, wall.millis(), length, (int) checksum.getValue()).bytes();
        while (header.hasRemaining()) {
            file.write(header, header.position());
        }
    }
}
