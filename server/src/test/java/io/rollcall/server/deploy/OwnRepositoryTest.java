package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.conformance.guides.Guide;
import io.rollcall.server.process.Shell;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys the libraries to a folder with the command of the guide, and compiles an application against that folder. */
@Tag("system")
@LongRun
class OwnRepositoryTest {
    private static final Duration BUILD_TIME = Duration.ofMinutes(20);

    /** The local repository of this test shares all downloads with the usual one, but no artifact of Rollcall. */
    private static final String PREPARE = """
            mkdir -p sources local/io
            tar -c -C "$PROJECT" --exclude=.git --exclude=target --exclude=node_modules . | tar -x -C sources
            find "$USUAL/" -mindepth 1 -maxdepth 1 ! -name io -exec ln -s {} local ';'
            find "$USUAL/io/" -mindepth 1 -maxdepth 1 ! -name rollcall -exec ln -s {} local/io ';'
            cd sources
            """;

    /** A mirror of the user could hide the folder, so its content replaces what the build has installed. */
    private static final String COMPILE_APPLICATION = """
            rm -r local/io/rollcall
            cp -R company/io/rollcall local/io
            mkdir -p src/main/java
            echo 'class Shop { io.rollcall.client.RegistryClient client; }' >src/main/java/Shop.java
            mvn -B -q compile
            """;

    private static final String APPLICATION = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>shop</groupId><artifactId>shop</artifactId><version>1</version>
              <properties><maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target></properties>
              <dependencyManagement><dependencies><dependency>
                <groupId>io.rollcall</groupId><artifactId>rollcall-bom</artifactId><version>0.9.0-company.1</version>
                <type>pom</type><scope>import</scope>
              </dependency></dependencies></dependencyManagement>
              <dependencies>
                <dependency><groupId>io.rollcall</groupId><artifactId>rollcall-spring-boot-starter</artifactId></dependency>
                <dependency><groupId>io.rollcall</groupId><artifactId>rollcall-spring-boot-test</artifactId></dependency>
              </dependencies>
            </project>
            """;

    private static void build(Shell shell, String script) {
        TestProcess maven = shell.start(script);
        assertThat(maven.awaitEnd(BUILD_TIME)).as(maven::output).isZero();
    }

    @Test
    void an_application_builds_with_only_the_deployed_release(@TempDir Path folder) throws IOException {
        Needs.program("mvn", "apt-get install maven");
        Path company = folder.resolve("company");
        String deploy = new Guide("docs/install.md")
                .text("deploy")
                .replaceFirst("https://\\S+", company.toUri().toString());
        try (Shell shell = new Shell(folder)) {
            shell.environment.put("PROJECT", Path.of("..").toAbsolutePath().toString());
            shell.environment.put("USUAL", System.getProperty("localRepository"));
            shell.environment.put(
                    "MAVEN_OPTS",
                    System.getenv().getOrDefault("MAVEN_OPTS", "") + " -Dmaven.repo.local=" + folder.resolve("local"));

            build(shell, PREPARE + deploy);

            assertThat(company.resolve("io/rollcall").toFile().list())
                    .containsExactlyInAnyOrder(
                            "rollcall-bom",
                            "rollcall-client",
                            "rollcall-grpc",
                            "rollcall-spring-boot-starter",
                            "rollcall-spring-boot-test");
            assertThat(shell.run("cat company/io/rollcall/*/*/*.pom"))
                    .doesNotContain("SNAPSHOT", "revision", "changelist", "<parent>");
            Files.writeString(folder.resolve("pom.xml"), APPLICATION);
            build(shell, COMPILE_APPLICATION);
        }
    }
}
