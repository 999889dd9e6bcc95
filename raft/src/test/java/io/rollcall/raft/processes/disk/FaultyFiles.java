package io.rollcall.raft.processes.disk;

import static io.rollcall.raft.processes.disk.FaultyPaths.unwrap;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;

/** The default file system of a member process. It opens files on the {@link FaultyDisk}, and passes all else on. */
public final class FaultyFiles extends FileSystemProvider {
    private final FileSystemProvider real;
    private final FaultyPaths paths;
    private final Path data;

    /** The JVM calls this constructor. */
    public FaultyFiles(FileSystemProvider real) {
        FileSystem files = real.getFileSystem(URI.create("file:///"));
        this.real = real;
        this.paths = new FaultyPaths(this, files);
        this.data = files.getPath(System.getProperty(FaultyDisk.DIRECTORY));
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> how, FileAttribute<?>... attributes)
            throws IOException {
        Path file = unwrap(path);
        FileChannel channel = real.newFileChannel(file, how, attributes);
        return file.startsWith(data) ? new FaultyChannel(channel, FaultyDisk.note(data, file)) : channel;
    }

    @Override
    public SeekableByteChannel newByteChannel(Path path, Set<? extends OpenOption> how, FileAttribute<?>... attributes)
            throws IOException {
        return newFileChannel(path, how, attributes);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        DirectoryStream<Path> found =
                real.newDirectoryStream(unwrap(directory), path -> filter.accept(paths.wrap(path)));
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return StreamSupport.stream(found.spliterator(), false)
                        .map(paths::wrap)
                        .iterator();
            }

            @Override
            public void close() throws IOException {
                found.close();
            }
        };
    }

    @Override
    public String getScheme() {
        return real.getScheme();
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> settings) throws IOException {
        return real.newFileSystem(uri, settings);
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return paths;
    }

    @Override
    public Path getPath(URI uri) {
        return paths.wrap(real.getPath(uri));
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        real.createDirectory(unwrap(path), attributes);
    }

    @Override
    public void delete(Path path) throws IOException {
        real.delete(unwrap(path));
    }

    @Override
    public void copy(Path from, Path to, CopyOption... how) throws IOException {
        real.copy(unwrap(from), unwrap(to), how);
    }

    @Override
    public void move(Path from, Path to, CopyOption... how) throws IOException {
        real.move(unwrap(from), unwrap(to), how);
    }

    @Override
    public boolean isSameFile(Path one, Path other) throws IOException {
        return real.isSameFile(unwrap(one), unwrap(other));
    }

    @Override
    public boolean isHidden(Path path) throws IOException {
        return real.isHidden(unwrap(path));
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        return real.getFileStore(unwrap(path));
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        real.checkAccess(unwrap(path), modes);
    }

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... how) {
        return real.getFileAttributeView(unwrap(path), type, how);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... how)
            throws IOException {
        return real.readAttributes(unwrap(path), type, how);
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String names, LinkOption... how) throws IOException {
        return real.readAttributes(unwrap(path), names, how);
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... how) throws IOException {
        real.setAttribute(unwrap(path), name, value, how);
    }
}
