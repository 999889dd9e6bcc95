package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.Shell;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the security page in a shell, as printed except for hosts, ports and secrets. {@code
 * SecuredMoveIT} runs the steps that secure a running cluster.
 */
@Tag("system")
public class SecurityGuideIT {
    public static final Guide GUIDE = new Guide("docs/security.md");

    private static final Pattern HOST = Pattern.compile("10\\.0\\.0\\.([567])(:8761)?");

    private final Path folder;

    @AutoClose
    private final Shell shell;

    private final List<Integer> ports = Ports.free(3);
    private final Set<String> done = new LinkedHashSet<>();

    SecurityGuideIT(@TempDir Path folder) {
        this.folder = folder;
        shell = new Shell(folder);
    }

    /** Returns the lines of a block, for nodes on this machine. */
    private String script(String name) {
        done.add(name);
        return placed(GUIDE.text(name), ports).replace("&& rollcall", "&& exec rollcall");
    }

    /** Replaces the hosts of the page by ports of this machine. */
    public static String placed(String text, List<Integer> ports) {
        return HOST.matcher(text.replace("registry.example.org,", "").replace("registry.example.org", "10.0.0.5"))
                .replaceAll(host -> "127.0.0.1:" + ports.get(Integer.parseInt(host.group(1)) - 5));
    }

    private String run(String name) {
        return shell.run(script(name));
    }

    private SecuredNode node(String credentials) {
        return new SecuredNode(
                "https://127.0.0.1:" + ports.get(0),
                SecuredNode.trusting(folder.resolve("secured/clients")),
                credentials);
    }

    @Test
    void the_commands_of_the_page_work_one_after_the_other() throws IOException {
        List<String> first = SecuredSetup.secrets(run("init"));
        String ops = first.get(0);
        String clients = first.get(1);
        try (TestProcess node = shell.start(script("start"))) {
            Eventually.until("the node is ready", () -> node.output().contains("Eureka clients") && node("").isReady());
            assertThat(run("ready")).contains("UP");
            node("").get("/eureka/apps").expect(401);
            node("clients:" + clients).get("/eureka/apps").expect(200);

            assertThat(run("access")).contains("orders      register=ORDERS*", "Removed 1 of 1");

            Files.writeString(folder.resolve("secured/ops.credentials"), "ops:" + ops + "\n");
            assertThat(run("operate")).contains("\"state\"");

            String second = SecuredSetup.secrets(run("second-secret")).get(0);
            node("clients:" + second).awaitStatus(200, "/eureka/apps");
            node("clients:" + clients).get("/eureka/apps").expect(200);
            run("old-secret");
            node("clients:" + clients).awaitStatus(401, "/eureka/apps");
            node("clients:" + second).get("/eureka/apps").expect(200);

            run("renew");
            Path renewed = folder.resolve("secured/a/certificate.pem");
            Eventually.until("the node uses the new certificate", () -> shows(renewed));
            assertThat(node.stop()).isZero();
        }
        run("init-cluster");
        assertThat(folder.resolve("cluster/c/raft-key.pem")).exists();

        done.addAll(List.of("step-2", "step-3", "step-4"));
        assertThat(done).containsExactlyInAnyOrderElementsOf(GUIDE.names());
    }

    /** Whether the node's certificate is the one in the file. */
    private boolean shows(Path file) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(node("").url() + "/health/ready"))
                .build();
        SSLSession session = node("").client()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .sslSession()
                .orElseThrow();
        String shown = Base64.getMimeEncoder(64, new byte[] {'\n'})
                .encodeToString(session.getPeerCertificates()[0].getEncoded());
        return Files.readString(file).contains(shown);
    }
}
