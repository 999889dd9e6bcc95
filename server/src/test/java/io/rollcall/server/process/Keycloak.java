package io.rollcall.server.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/** A Keycloak on loopback with one realm, and its database in memory. Maven downloads it with {@code -Dlong}. */
public final class Keycloak implements AutoCloseable {
    private static final Path ARCHIVE = Path.of("target/libraries/keycloak-quarkus-dist.tar.gz");
    private static final Duration START = Duration.ofMinutes(15);
    private static final String ADMIN_PASSWORD = UUID.randomUUID().toString();

    private final TestProcess process;
    private final HttpTarget http;
    private final String realm;

    private Keycloak(TestProcess process, HttpTarget http, String realm) {
        this.process = process;
        this.http = http;
        this.realm = realm;
    }

    /** Unpacks Keycloak into a new folder, and waits until it serves the realm. */
    public static Keycloak start(Path folder, JsonNode realm) throws IOException {
        Needs.file(ARCHIVE, "mvn verify -Psystem -Dlong");
        String name = realm.path("realm").asText();
        Path imports = Files.createDirectories(folder.resolve("data/import"));
        Files.writeString(imports.resolve(name + "-realm.json"), realm.toString());
        TestProcess.run(
                Eventually.PATIENCE,
                List.of("tar", "-xzf", ARCHIVE.toString(), "--strip-components=1", "-C", folder.toString()));
        int port = Ports.free();
        ProcessBuilder program = new ProcessBuilder(
                folder.resolve("bin/kc.sh").toString(),
                "start-dev",
                "--import-realm",
                "--db=dev-mem",
                // With any other cache mode, Keycloak searches the network for members of a cluster.
                "--cache=local",
                "--http-host=127.0.0.1",
                "--http-port=" + port);
        Map<String, String> environment = program.environment();
        // Keycloak looks for SSSD on D-Bus. Give it an unused address, so that it stays off the machine's bus.
        environment.put("DBUS_SYSTEM_BUS_ADDRESS", "unix:path=" + folder.resolve("no-bus"));
        environment.put("KC_BOOTSTRAP_ADMIN_USERNAME", "admin");
        environment.put("KC_BOOTSTRAP_ADMIN_PASSWORD", ADMIN_PASSWORD);
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("JAVA_OPTS", "-Xms256m -Xmx768m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        TestProcess process =
                TestProcess.start(program.directory(folder.toFile()).redirectErrorStream(true), line -> {});
        process.awaitLine(Pattern.compile("Listening on: http://127.0.0.1:" + port), START);
        return new Keycloak(process, HttpTarget.at(port), name);
    }

    public String issuer() {
        return http.url() + "/realms/" + realm;
    }

    /** Does what "Import client" in Keycloak's console does. */
    public void importClient(String json) {
        http.send(
                        "POST",
                        "/admin/realms/" + realm + "/clients",
                        json,
                        "Content-Type",
                        "application/json",
                        "Authorization",
                        admin())
                .expect(201);
    }

    public String secret(String client) {
        return http.get("/admin/realms/" + realm + "/clients?clientId=" + client, "Authorization", admin())
                .expect(200)
                .json()
                .requiredAt("/0/secret")
                .asText();
    }

    private String admin() {
        String form = "grant_type=password&client_id=admin-cli&username=admin&password=" + ADMIN_PASSWORD;
        JsonNode answer = http.send(
                        "POST",
                        "/realms/master/protocol/openid-connect/token",
                        form,
                        "Content-Type",
                        "application/x-www-form-urlencoded")
                .expect(200)
                .json();
        return "Bearer " + answer.path("access_token").asText();
    }

    @Override
    public void close() {
        process.kill();
    }
}
