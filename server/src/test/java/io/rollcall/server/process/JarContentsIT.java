package io.rollcall.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

class JarContentsIT {
    @Test
    void the_jar_has_at_most_40_mb_and_neither_native_libraries_nor_the_grpc_of_ratis() throws IOException {
        Path jar = RollcallJar.CURRENT.file();
        assertThat(Files.size(jar)).isLessThanOrEqualTo(40_000_000);
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            assertThat(zip.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.matches(".*([.](so|dll|jnilib)|ratis.(thirdparty.io.)?grpc.+)")))
                    .isEmpty();
        }
    }
}
