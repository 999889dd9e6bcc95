package io.rollcall.server.cli.setup;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/**
 * The folders {@code renewed-DATE}. Together they hold only the newest version of each file, so that a shell pattern
 * over all of them copies the right one. Older versions move to an archive.
 *
 * @param folder the one that {@link Setup#create} has written
 */
public record RenewalFolders(Path folder) {
    private static final String PREFIX = "renewed-";

    /** The archive is inside the folder of the CA, because it holds private keys. */
    public Path archive() {
        return folder.resolve(Authorities.FOLDER).resolve("replaced");
    }

    /** Returns an unused folder. Further renewals of one day get a number. */
    public Path next(LocalDate today) {
        String name = PREFIX + today;
        for (int number = 2; exists(folder.resolve(name)) || exists(archive().resolve(name)); number++) {
            name = PREFIX + today + "-" + number;
        }
        return folder.resolve(name);
    }

    /** Archives each file of an earlier renewal that the newest one has too. Returns whether there were any. */
    public boolean archiveReplacedBy(Path newest) throws IOException {
        boolean archived = false;
        for (Path earlier : list(folder, PREFIX + "*")) {
            if (!earlier.getFileName().equals(newest.getFileName())) {
                for (Path node : list(newest, "*")) {
                    archived |= archiveNode(earlier.resolve(node.getFileName()), node);
                }
                deleteIfEmpty(earlier);
            }
        }
        return archived;
    }

    private boolean archiveNode(Path earlier, Path newest) throws IOException {
        boolean archived = false;
        for (Path file : list(earlier, "*")) {
            if (exists(newest.resolve(file.getFileName()))) {
                Path target = Files.createDirectories(archive().resolve(folder.relativize(earlier)));
                Files.move(file, target.resolve(file.getFileName()));
                archived = true;
            }
        }
        deleteIfEmpty(earlier);
        return archived;
    }

    private static void deleteIfEmpty(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                && list(path, "*").isEmpty()) {
            Files.delete(path);
        }
    }

    /** Returns nothing for a path that is not a folder. */
    private static List<Path> list(Path path, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(path)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path, glob)) {
                entries.forEach(found::add);
            }
        }
        return found;
    }

    private static boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }
}
