package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cli.login.RunningLogin;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.files.PrivateFile;
import io.rollcall.server.platform.files.SyncedFile;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.process.NpmPackage;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the sign-in of the page and of {@code rollcall login} against npm's {@code oidc-provider}. */
@Tag("system")
class SignInBrowserTest extends HeadlessBrowserTest {
    /** Contains characters that must be URL-encoded in Basic credentials. */
    private static final String SECRET = "a+secret:of/the%client";

    private static final int PROVIDER_PORT = Ports.free();
    private static final int NODE_PORT = Ports.free();
    private static final int COMMAND_PORT = Ports.free();
    private static final String ROOT = "http://127.0.0.1:" + NODE_PORT + "/";
    private static final String LISTENER = "http://localhost:" + COMMAND_PORT + "/";
    private static final String ISSUER =
            "issuers=company=http://127.0.0.1:" + PROVIDER_PORT + " name=preferred_username sign-in=8h";

    @AutoClose
    private static @Nullable TestProcess provider;

    private final Path folder;
    private final List<LocalNode> nodes = new ArrayList<>();

    SignInBrowserTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        PrivateFile.create(folder.resolve("client-secret"), SECRET);
        PrivateFile.create(folder.resolve("cluster-secret"), "0123456789abcdef".repeat(4));
        PrivateFile.create(folder.resolve("access"), """
                admins  admin               company:groups=/admins
                staff   read@*              company:groups=/staff
                teams   operate@{ns}        company:groups=/team-{ns}
                owners  register@web={app}  company:groups=/owners-{app}
                """);
    }

    @BeforeAll
    static void startProvider() throws IOException {
        Path script =
                NpmPackage.install(Path.of("src/test/resources/oidc/provider.mjs"), Path.of("target/oidc-provider"));
        ProcessBuilder program = new ProcessBuilder(
                "node", script.toString(), "" + PROVIDER_PORT, SECRET, ROOT, ROOT + "registry/", LISTENER);
        provider = TestProcess.start(program.redirectErrorStream(true), line -> {});
        provider.awaitLine(Pattern.compile("^listening"), Eventually.PATIENCE);
    }

    @AfterEach
    void forgetLogins() {
        // Clear the browser's storage and cookies, because the nodes of all tests have the same origin.
        load(ROOT + "icon.svg");
        browser.executeScript("sessionStorage.clear()");
        cdp("Network.clearBrowserCookies", Map.of());
        nodes.forEach(LocalNode::close);
    }

    /** Starts a node. All nodes use the same configuration files, but each has its own data directory. */
    private LocalNode start(int port, String... more) {
        Map<String, String> settings = LocalNode.settings(
                "port=" + port,
                "data-dir=" + folder.resolve("data-" + nodes.size()),
                "access.file=" + folder.resolve("access"),
                "cluster-secret-file=" + folder.resolve("cluster-secret"),
                ISSUER + " audience=rollcall secret-file=" + folder.resolve("client-secret"));
        settings.putAll(LocalNode.settings(more));
        LocalNode started = LocalNode.inRealTime(settings);
        nodes.add(started);
        String prefix = settings.getOrDefault("http.context-path", "");
        Eventually.until(() -> started.get(prefix + "/api/v1/login").isGood());
        started.register("ORDERS", "o-1");
        return started;
    }

    private static void signIn(String url, String person) {
        load(url);
        press("Sign in");
        press(person);
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "/registry, registry/", "/registry, registry/ns/public/"})
    void a_person_returns_to_the_same_view_and_the_history_names_her(String prefix, String path) {
        LocalNode first = start(NODE_PORT, "http.context-path=" + prefix);
        signIn(ROOT + path + "#app=ORDERS", "alice");

        see("#rights", "company:alice may change everything");
        assertThat(browser.getCurrentUrl()).isEqualTo(ROOT + path + "#app=ORDERS");
        assertThat(number("sessionStorage.length + localStorage.length")).isOne();
        press("o-1");
        press("Override status");
        clickInDialog("#last input");
        confirm();
        see(".title .mark", "override");
        browser.navigate().refresh();
        press("Changes");
        read("main", "company:alice");

        String token =
                "Bearer " + strings("return Object.values(sessionStorage)").get(0);
        press("Log out");
        eventually(() ->
                first.get(prefix + "/api/v1/identity", "Authorization", token).expectProblem(401, "logout"));
        see("#login button", "Sign in", "Log in");
        assertThat(number("sessionStorage.length")).isZero();
    }

    @Test
    void the_buttons_follow_the_grants_of_each_namespace() {
        LocalNode secured = start(NODE_PORT);
        secured.register(new Namespace("shop").key("STOCK", "s-1").app(), "s-1");
        secured.register(new Namespace("web").key("CART", "w-1").app(), "w-1");
        secured.register(new Namespace("web").key("SEARCH", "w-2").app(), "w-2");
        signIn(ROOT + "#filter=o-1", "bob");

        see("#rights", "company:bob may only read");
        see("#instances tbody th", "o-1");
        see("#instances td.action");

        browser.get(ROOT + "#ns=shop&filter=s-1");
        see("#rights", "company:bob may change all instances in shop");
        see("#instances td.action", "Start maintenance");

        browser.get(ROOT + "#ns=web&filter=w-");
        see("#instances tbody th", "w-1", "w-2");
        see("#instances td.action", "Start maintenance", "");
        takeLastInstance();
        see("#instances td.action", "End maintenance", "");
    }

    @Test
    void a_person_starts_in_her_namespace_and_is_logged_out_when_her_line_is_removed() throws IOException {
        start(NODE_PORT, ISSUER + " audience=without-secret");
        try (CapturedLog audit = new CapturedLog("rollcall.audit")) {
            signIn(ROOT, "carol");
            read("#applications", "/ns/shop/eureka/");
            assertThat(audit.linesWith("with 403")).isEmpty();
        }

        SyncedFile.update(folder.resolve("access"), "admins admin company:groups=/admins\n");

        read("#login .failure", "your access was removed");
    }

    @Test
    void another_node_behind_the_same_url_redeems_the_code() {
        LocalNode first = start(NODE_PORT);
        load(ROOT);
        press("Sign in");
        read("a", "alice");
        first.close();
        start(NODE_PORT, "name=second");

        press("alice");

        see("#node", "second");
        see("#rights", "company:alice may change everything");
    }

    @Test
    void a_valid_code_with_another_state_is_not_redeemed() {
        start(NODE_PORT);
        load(ROOT);
        browser.executeScript("""
                addEventListener('pagehide', () => {
                  const key = sessionStorage.key(0);
                  sessionStorage[key] = JSON.stringify({...JSON.parse(sessionStorage[key]), state: 'other'});
                });
                """);
        press("Sign in");
        press("alice");

        see("#login .failure", "This tab did not start that sign-in. Sign in again.");
        assertThat(browser.getCurrentUrl()).isEqualTo(ROOT);
        assertThat(number("sessionStorage.length")).isZero();

        load(ROOT + "?error=any+text");
        see("#login .failure", "This tab did not start that sign-in. Sign in again.");
        press("Sign in");
        see("#rights", "company:alice may change everything");
    }

    @Test
    void the_page_shows_why_the_provider_or_the_node_refuses() {
        start(NODE_PORT);
        signIn(ROOT, "cancel");
        see("#login .failure", "The provider rejects the sign-in: access_denied: cancelled.");

        signIn(ROOT, "guest");
        read("#login .failure", "company:guest", "/guests");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/registry"})
    void the_command_ignores_a_wrong_state_and_redeems_its_code_at_the_next_node(String prefix) {
        LocalNode first = start(0, "http.context-path=" + prefix);
        String second = start(NODE_PORT, "http.context-path=" + prefix).url() + prefix;
        try (RunningLogin login = new RunningLogin(folder, first.url() + prefix + "," + second, COMMAND_PORT)) {
            load(login.url().replace("&state=", "&state=other"));
            press("alice");
            read("body", "did not start that sign-in");
            first.close();

            load(login.url());

            read("body", "You can close this tab.");
            assertThat(login.result().expect(0).out()).startsWith("Signed in as company:alice until ");
        }
        RunningLogin.command(folder, "drain", "ORDERS", "o-1", "--at", second).expect(0);
        assertThat(RunningLogin.command(folder, "why", "ORDERS", "o-1", "--at", second)
                        .out())
                .contains("company:alice");
    }
}
