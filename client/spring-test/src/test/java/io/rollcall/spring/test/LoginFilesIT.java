package io.rollcall.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.RegistryClient;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.MountedSecret;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Tests that the starter uses a replaced token or certificate. Each application starts with credentials that may only
 * read, and then gets credentials that may register.
 */
@Tag("system")
class LoginFilesIT {
    private final String jar = Path.of(ServerJar.unpacked().toURI()).toString();
    private final Path access;

    LoginFilesIT(@TempDir Path folder) throws URISyntaxException {
        access = folder.resolve("access");
    }

    /** A node also accepts a generated password as a Bearer token. */
    private String newToken(String name, String role) {
        List<String> command = new ArrayList<>(TestProcess.JAVA);
        command.addAll(List.of("-jar", jar, "access", "add", name, role, "--file=" + access));
        return TestProcess.run(Eventually.PATIENCE, command)
                .lines()
                .filter(line -> !line.isEmpty() && !line.contains(" "))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void replaced_files_are_used_without_a_restart(@TempDir Path folder) throws IOException {
        Files.writeString(access, "old read certificate:cn=old\nnew register=* certificate:cn=new\n");
        TestAuthority authority = TestAuthority.create(folder, "authority");
        TestIdentity own = authority.issue("node");
        MountedSecret tokens = new MountedSecret(folder.resolve("tokens"));
        MountedSecret identities = new MountedSecret(folder.resolve("identities"));
        tokens.put(newToken("reader", "read"));
        identities.put(authority.issue("old"));
        String renewed = newToken("writer", "register=*");
        int port = Ports.free();
        String url = "https://127.0.0.1:" + port + "/eureka/";
        String trust = "spring.cloud.rollcall.trusted-file=" + authority.certificate();
        try (TestProcess node = TestProcess.javaIn(
                        folder,
                        List.of(
                                "-jar",
                                jar,
                                "serve",
                                "--port=" + port,
                                "--access.file=" + access,
                                "--tls.key-file=" + own.key(),
                                "--tls.certificates-file=" + own.certificate(),
                                "--tls.client-trusted-file=" + authority.certificate()));
                ConfigurableApplicationContext byToken = ExampleApplication.startOrders(
                        url, trust, "spring.cloud.rollcall.token-file=" + tokens.token());
                ConfigurableApplicationContext byCertificate = ExampleApplication.startOrders(
                        url,
                        trust,
                        "spring.cloud.rollcall.instance.application=stock",
                        "spring.cloud.rollcall.key-file=" + identities.key(),
                        "spring.cloud.rollcall.certificates-file=" + identities.certificates())) {
            Eventually.asserted(() -> assertThat(node.output()).contains("'reader'", "'certificate:old'"));

            tokens.put(renewed);
            identities.put(authority.issue("new"));

            for (ConfigurableApplicationContext each : List.of(byToken, byCertificate)) {
                Eventually.asserted(
                        () -> assertThat(each.getBean(RegistryClient.class).applicationNames())
                                .containsExactly("ORDERS", "STOCK"));
            }
        }
    }
}
