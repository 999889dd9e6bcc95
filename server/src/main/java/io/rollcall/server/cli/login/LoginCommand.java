package io.rollcall.server.cli.login;

import io.rollcall.server.api.Documents;
import io.rollcall.server.api.SignInDocuments;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeOptions;
import io.rollcall.server.cli.remote.SavedLogins;
import io.rollcall.server.platform.config.CommandVariable;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.signin.Pkce;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Signs a person in with a browser, and saves the token for later commands. */
@Command(
        name = "login",
        description = {
            "Signs you in at your OIDC provider, with a browser.",
            "Later commands send the token to the nodes of --at, unless you give them other credentials."
        })
public final class LoginCommand implements Subcommand {
    private static final String ROUTE = "login";
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @Mixin
    private final NodeOptions at = new NodeOptions();

    @Option(
            names = "--listen-port",
            paramLabel = "PORT",
            description = "The provider redirects the browser to http://localhost:PORT/. Default: 8769.")
    private int port = 8769;

    @Option(names = "--no-browser", description = "Prints the provider's URL, and opens no browser.")
    private boolean opensNoBrowser;

    @Override
    public int run(Console console) {
        SavedLogins saved = SavedLogins.of(console.environment())
                .orElseThrow(() ->
                        new CommandFailedException("there is no folder for the login; set HOME or XDG_CONFIG_HOME"));
        NodeClient nodes = at.connectForSignIn(console);
        SignInDocuments.Code code = authorize(providerUrl(nodes), console);
        byte[] body = Documents.tree(code).toString().getBytes(StandardCharsets.UTF_8);
        SignInDocuments.SignedIn login = nodes.as(SignInDocuments.SignedIn.class, nodes.ask("POST", ROUTE, body));
        nodes.addresses().forEach(node -> saved.save(node, login.token()));
        console.out().println(Words.printable("Signed in as " + login.name() + " until " + login.expiresAt() + "."));
        console.out().println("The login is saved in " + saved.folder() + ".");
        if (CommandVariable.CREDENTIALS_FILE.in(console.environment()).isPresent()) {
            console.warn("commands use this login only after you unset " + CommandVariable.CREDENTIALS_FILE.variable());
        }
        return 0;
    }

    private static String providerUrl(NodeClient nodes) {
        String url;
        try {
            url = nodes.get(ROUTE, SignInDocuments.Provider.class).url();
        } catch (CommandFailedException failed) {
            // This route needs no login, but an unknown path does.
            throw failed.problem() == ProblemCode.CREDENTIALS_NEEDED
                    ? failed.withMessage(nodes + " is no Rollcall node, or its URL is wrong; correct --at")
                    : failed;
        }
        // Accept only web URLs, because opening another scheme could start an arbitrary program.
        if (!String.valueOf(url).matches("(?i)https?://\\p{Graph}+")) {
            throw new CommandFailedException(nodes + " names no http or https URL as its provider");
        }
        return url;
    }

    private SignInDocuments.Code authorize(String providerUrl, Console console) {
        SecureRandom random = new SecureRandom();
        String verifier = Pkce.randomText(random);
        String state = Pkce.randomText(random);
        try (RedirectListener listener = RedirectListener.open(port, state)) {
            String challenge = Pkce.challenge(verifier);
            String url = providerUrl + "&redirect_uri=" + URLEncoder.encode(listener.url(), StandardCharsets.UTF_8)
                    + "&state=" + state + "&code_challenge=" + challenge + "&nonce=" + challenge;
            console.err().println("Sign in with a browser on this machine:");
            console.err().println("  " + url);
            if (!opensNoBrowser && console.terminal().get().isPresent()) {
                openBrowser(url, console);
            }
            return new SignInDocuments.Code(
                    listener.awaitCode(console.timeouts().apply(PATIENCE)), verifier, listener.url());
        }
    }

    private static void openBrowser(String url, Console console) {
        String system = System.getProperty("os.name");
        List<String> command = system.startsWith("Windows")
                ? List.of("rundll32", "url.dll,FileProtocolHandler", url)
                : List.of(system.startsWith("Mac") ? "open" : "xdg-open", url);
        try {
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException missing) {
            console.err().println("Open the URL yourself, because " + command.get(0) + " cannot be started.");
        }
    }
}
