package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.Main;
import io.rollcall.server.cli.login.RunningLogin;
import io.rollcall.server.platform.files.PrivateFile;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.process.Keycloak;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets up a real Keycloak and a node with the code blocks of the manual, and logs in a person and a workload. */
@LongRun
class KeycloakBrowserTest extends HeadlessBrowserTest {
    /** The realm that a company already has before it follows the manual. */
    private static final String REALM = """
            {"realm": "main", "enabled": true, "groups": [{"name": "team-shop"}], "users": [{
              "username": "alice", "enabled": true, "firstName": "Alice", "lastName": "Example", "email": "alice@example.org",
              "groups": ["/team-shop"], "credentials": [{"type": "password", "value": "alice-password"}]}]}
            """;

    private final int nodePort = Ports.free();
    private final int commandPort = Ports.free();
    private final String root = "http://127.0.0.1:" + nodePort + "/";
    private final Path folder;
    private final String manual;

    KeycloakBrowserTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        manual = Files.readString(Path.of("../docs/identity.md"))
                .replace("https://registry.example.org:8761/", root)
                .replace("localhost:8769", "localhost:" + commandPort);
    }

    @AfterEach
    void forgetSession() {
        cdp("Network.clearBrowserCookies", Map.of());
    }

    /** Returns the first code block that follows the heading and contains the text. */
    private String block(String heading, String text) {
        return Pattern.compile("(?ms)^ *```[^\\n]*\\n(.*?)^ *```$")
                .matcher(manual.substring(manual.indexOf("# " + heading + "\n")))
                .results()
                .map(found -> found.group(1).stripTrailing().stripIndent() + "\n")
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }

    private static String at(Keycloak keycloak, String text) {
        return text.replace("https://sso.example.org/realms/main", keycloak.issuer());
    }

    @Test
    void a_workload_registers_and_a_person_starts_its_maintenance() throws IOException {
        try (Keycloak keycloak = Keycloak.start(folder.resolve("keycloak"), JsonText.read(REALM));
                TestProcess secured = followManual(keycloak)) {
            HttpTarget http = HttpTarget.at(nodePort);
            Eventually.until(() -> !secured.isAlive()
                    || http.trySend("GET", "/api/v1/login", "", Eventually.PATIENCE)
                            .isGood());
            assertThat(secured.isAlive()).as(secured.output()).isTrue();

            String bearer = "Bearer " + workloadToken(keycloak);
            assertThat(http.get("/api/v1/identity", "Authorization", bearer).text())
                    .contains("company:service-account-orders");
            http.putJson(
                            "/ns/shop/api/v1/instances/ORDERS/o-1",
                            InstanceBody.up("ORDERS", "o-1"),
                            "Authorization",
                            bearer)
                    .expect(204);
            http.putJson("/ns/shop/api/v1/instances/CART/c-1", InstanceBody.up("CART", "c-1"), "Authorization", bearer)
                    .expect(403);

            startMaintenanceOnThePage();

            try (RunningLogin login = new RunningLogin(folder, root, commandPort)) {
                load(login.url());
                login.result().expect(0);
            }
            assertThat(RunningLogin.command(folder, "why", "ORDERS", "o-1", "--at", root + "ns/shop")
                            .out())
                    .contains("company:alice");
            assertThat(secured.output()).containsPattern("maintenance.* by 'company:alice'");
        }
    }

    private TestProcess followManual(Keycloak keycloak) throws IOException {
        keycloak.importClient(block("Keycloak", "redirectUris"));
        keycloak.importClient(block("Keycloak", "serviceAccountsEnabled"));
        PrivateFile.create(folder.resolve("client-secret"), keycloak.secret("rollcall"));
        PrivateFile.create(
                folder.resolve("access"), block("Sign-in", "company:groups") + block("Keycloak", "company:client_id"));
        PrivateFile.create(folder.resolve("node.yaml"), at(keycloak, block("Sign-in", "issuers:")));
        return TestProcess.javaIn(
                folder,
                List.of(
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "serve",
                        "--config=node.yaml",
                        "--port=" + nodePort,
                        "--data-dir=data",
                        "--start.warm-up=0s"));
    }

    private static String workloadToken(Keycloak keycloak) {
        return HttpTarget.of(keycloak.issuer())
                .send(
                        "POST",
                        "/protocol/openid-connect/token",
                        "grant_type=client_credentials",
                        "Content-Type",
                        "application/x-www-form-urlencoded",
                        "Authorization",
                        AccessList.basic("orders", keycloak.secret("orders")))
                .expect(200)
                .json()
                .path("access_token")
                .asText();
    }

    private void startMaintenanceOnThePage() {
        load(root + "#ns=shop&app=ORDERS");
        press("Sign in");
        type("#username", "alice");
        type("#password", "alice-password");
        click("#kc-login");
        see("#rights", "company:alice may change all instances in shop");
        takeLastInstance();
        see("#instances td.action", "End maintenance");
    }
}
