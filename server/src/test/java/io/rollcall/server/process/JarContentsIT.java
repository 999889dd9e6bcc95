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
    void the_jar_has_at_most_48_mb_and_native_libraries_only_for_cryptography_on_linux_and_no_grpc_of_ratis()
            throws IOException {
        Path jar = RollcallJar.CURRENT.file();
        assertThat(Files.size(jar)).isLessThanOrEqualTo(48_000_000);
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            assertThat(zip.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.matches(".*([.](so|dll|jnilib|dylib)|ratis.(thirdparty.io.)?grpc.+)")))
                    .containsExactlyInAnyOrder(
                            "META-INF/native/libconscrypt_openjdk_jni-linux-x86_64.so",
                            "META-INF/native/libconscrypt_openjdk_jni-linux-aarch_64.so",
                            "META-INF/native/libio_grpc_netty_shaded_netty_tcnative_linux_x86_64.so",
                            "META-INF/native/libio_grpc_netty_shaded_netty_tcnative_linux_aarch_64.so");
        }
    }
}
