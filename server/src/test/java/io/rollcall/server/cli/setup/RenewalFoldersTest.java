package io.rollcall.server.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenewalFoldersTest {
    private static final LocalDate TODAY = LocalDate.of(2030, 1, 2);

    @TempDir
    Path folder = Path.of(".");

    private boolean renew(LocalDate day, String... files) throws IOException {
        RenewalFolders renewals = new RenewalFolders(folder);
        Path target = renewals.next(day);
        for (String file : files) {
            Files.createDirectories(target.resolve(file).resolveSibling(""));
            Files.createFile(target.resolve(file));
        }
        return renewals.archiveReplacedBy(target);
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString())
                    .toList();
        }
    }

    @Test
    void a_renewal_archives_only_the_files_that_it_replaces() throws IOException {
        assertThat(renew(TODAY.minusYears(2), "a/key.pem", "a/notes", "b/key.pem"))
                .isFalse();

        assertThat(renew(TODAY, "a/key.pem")).isTrue();

        assertThat(files())
                .containsExactlyInAnyOrder(
                        "renewed-2030-01-02/a/key.pem",
                        "renewed-2028-01-02/a/notes",
                        "renewed-2028-01-02/b/key.pem",
                        "authority/replaced/renewed-2028-01-02/a/key.pem");
    }

    @Test
    void renewals_of_one_day_get_numbers_and_leave_no_empty_folder() throws IOException {
        for (int i = 0; i < 3; i++) {
            renew(TODAY, "a/key.pem");
        }

        assertThat(files())
                .containsExactlyInAnyOrder(
                        "renewed-2030-01-02-3/a/key.pem",
                        "authority/replaced/renewed-2030-01-02/a/key.pem",
                        "authority/replaced/renewed-2030-01-02-2/a/key.pem");
        assertThat(folder.resolve("renewed-2030-01-02")).doesNotExist();
    }
}
