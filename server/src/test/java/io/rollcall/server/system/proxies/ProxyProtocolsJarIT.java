package io.rollcall.server.system.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallJar;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests DNS and the Consul catalog with the packaged jar and the demo. */
@Tag("system")
class ProxyProtocolsJarIT {

    @TempDir
    Path folder = Path.of(".");

    @Test
    void the_jar_does_not_replace_the_resolver_of_the_jvm() throws IOException {
        Path jar = Needs.file(
                Path.of(System.getProperty("rollcall.jar", "target/rollcall.jar")), "mvn -DskipTests package");
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName))
                    .isNotEmpty()
                    .noneMatch(name -> name.matches(
                            "(META-INF/services|.*xbill)/.*(InetAddressResolver|NameServiceDescriptor).*"));
        }
    }

    @Test
    void the_dig_command_that_the_demo_prints_works() {
        try (TestProcess demo = RollcallJar.CURRENT.start(folder, "demo", "--port", "0")) {
            String command = demo.awaitLine(Pattern.compile("dig .*"), Eventually.PATIENCE)
                    .group();

            Eventually.asserted(() -> assertThat(ProxyPrograms.dig(command)).contains(".addr.rollcall."));
            assertThat(folder).isEmptyDirectory();
        }
    }
}
