package io.rollcall.server.cli.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.SavedLogins;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.issuers.TestIssuer;
import io.rollcall.server.protocol.v1.signin.SignInNode;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code rollcall login}, with the test in place of the browser. */
class LoginCommandTest {
    private final Path home;

    @AutoClose
    private final SignInNode at;

    LoginCommandTest(@TempDir Path home) throws IOException {
        this.home = home;
        at = new SignInNode(home);
    }

    private static String parameter(String url, String name) {
        return URLDecoder.decode(url.replaceFirst(".*&" + name + "=([^&]*).*", "$1"), StandardCharsets.UTF_8);
    }

    private CommandRun logIn(String answer) {
        try (RunningLogin login = new RunningLogin(home, at.node.url(), 0)) {
            at.claims.put("nonce", parameter(login.url(), "nonce"));
            HttpTarget listener = HttpTarget.of(parameter(login.url(), "redirect_uri"));
            listener.get("favicon.ico").expect(400);
            listener.get("?error=foreign&state=other").expect(400);
            listener.get("?" + answer + "&state=" + parameter(login.url(), "state"))
                    .expect(200);
            return login.result();
        }
    }

    private CommandRun run(String command, String url) {
        return RunningLogin.command(home, command, "--at", url);
    }

    private Path savedFile() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve(".config/rollcall/logins"))) {
            return files.findFirst().orElseThrow();
        }
    }

    @Test
    void the_token_is_private_and_goes_only_to_the_url_of_the_login() throws IOException {
        CommandRun login = logIn("code=1").expect(0);

        assertThat(login.out() + login.err())
                .contains("company:alice")
                .doesNotContain(Files.readString(savedFile()).strip());
        assertThat(Files.getPosixFilePermissions(savedFile())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        run("ls", at.node.url() + "/ns/shop/eureka/").expect(0);
        RunningLogin.command(home, "diff", at.node.url(), at.node.url()).expect(0);
        run("ls", "http://localhost:" + at.node.port()).expectFailure(1, "needs credentials", "rollcall login");
        run("ls", "http://ops:wrong@127.0.0.1:" + at.node.port()).expectFailure(1, "not known");
    }

    @Test
    void a_new_login_replaces_an_expired_or_damaged_one() throws IOException {
        at.claims.putAll(at.issuer.claims("alice", Duration.ofHours(1)));
        logIn("code=1").expect(0);
        at.time.pass(Duration.ofMinutes(10));
        run("ls", at.node.url()).expectFailure(1, "expired", "sign in again");
        Files.writeString(savedFile(), "");

        logIn("code=2").expect(0);

        run("ls", at.node.url()).expect(0);
    }

    @Test
    void a_refusal_is_explained_and_saves_nothing() {
        assertThat(logIn("error=access_denied&error_description=not+you")
                        .expect(1)
                        .err())
                .contains("access_denied: not you");
        at.claims.put("groups", "guests");
        assertThat(logIn("code=1").expect(1).err()).contains("groups=guests");
        assertThat(home.resolve(".config")).doesNotExist();
    }

    @Test
    void a_url_without_scheme_means_https_for_the_login_and_for_later_commands() {
        String host = "127.0.0.1:" + Ports.refusing();
        run("login", host).expectFailure(2, "https://" + host);

        new SavedLogins(home.resolve(".config/rollcall/logins"))
                .save(RegistryAddress.parse("--at", "https://" + host), "signin.token");

        run("ls", host).expectFailure(2, "https://***@" + host);
    }

    @Test
    void what_prevents_a_login_is_named_before_the_browser_is_needed() {
        try (LocalNode without = new LocalNode()) {
            run("login", without.url()).expectFailure(1, "has no sign-in");
        }
        run("login", at.node.url() + "/wrong").expectFailure(1, "its URL is wrong");
        CommandRun.at(at.node, "login").expectFailure(2, "HOME");
        try (RunningLogin taken = new RunningLogin(home, at.node.url(), at.node.port())) {
            taken.result().expectFailure(2, "cannot listen", "--listen-port");
        }
        at.issuer.route("/api/v1/login", request -> new TestIssuer.Response(200, Map.of("url", "other:thing")));
        run("login", at.issuer.url()).expectFailure(2, "no http or https URL");
    }
}
