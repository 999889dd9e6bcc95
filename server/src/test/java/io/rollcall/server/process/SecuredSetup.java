package io.rollcall.server.process;

import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.client.tls.UnusableFileException;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.testkit.Ports;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The files and the output of {@code rollcall init} for nodes on loopback.
 *
 * @param folder has one folder for each node, and {@code clients}
 */
public record SecuredSetup(Path folder, String printed) {
    private static final Pattern SECRET = Pattern.compile("(?<![\\w-])[\\w-]{43}(?![\\w-])");

    /** Writes the files of one node, named a, below a folder. */
    public static SecuredSetup create(Path parent) {
        return create(parent, List.of("a=127.0.0.1:" + Ports.free()));
    }

    /** Writes the files of several nodes, each {@code NAME=HOST:PORT}, below a folder. */
    public static SecuredSetup create(Path parent, List<String> nodes) {
        return create(parent, nodes, RollcallJar.CURRENT);
    }

    private static SecuredSetup create(Path parent, List<String> nodes, RollcallJar release) {
        Path folder = parent.resolve("secured");
        List<String> init = new ArrayList<>(List.of("init", "--folder", folder.toString()));
        init.addAll(nodes);
        return new SecuredSetup(folder, RollcallProcess.run(release, init.toArray(String[]::new)));
    }

    /** Writes the files of the nodes of a cluster below a folder. */
    public static SecuredSetup create(Path parent, ProcessCluster cluster) {
        return create(parent, cluster, RollcallJar.CURRENT);
    }

    /** The same with the command of another release. */
    static SecuredSetup create(Path parent, ProcessCluster cluster, RollcallJar release) {
        return create(
                parent,
                cluster.nodes.stream()
                        .map(node -> node.name() + "=" + node.address())
                        .toList(),
                release);
    }

    /** Creates node a on a free port, whose requests have the credentials of clients. */
    public RollcallProcess node() {
        return node(Ports.free());
    }

    public RollcallProcess node(int port) {
        return new RollcallProcess("a", "127.0.0.1", port).securedBy(this, clients());
    }

    /** Returns the secrets in the output of a command. */
    public static List<String> secrets(String output) {
        return SECRET.matcher(output).results().map(MatchResult::group).toList();
    }

    /** Returns {@code NAME:PASSWORD} of the operator. */
    public String operator() {
        return "ops:" + secrets(printed).get(0);
    }

    /** Returns {@code NAME:PASSWORD} of the applications, from the service URL that the command printed. */
    public String clients() {
        return springLines().get(0).replaceFirst(".*?https://([^@]*)@.*", "$1");
    }

    /** Returns the settings by which a Spring application trusts the nodes, as the command printed them. */
    public List<String> springTrust() {
        return springLines().stream().skip(1).toList();
    }

    private List<String> springLines() {
        return printed.lines()
                .filter(line -> line.startsWith("eureka.client."))
                .map(line -> line.replace("file:", "file:" + folder.resolve("clients") + "/"))
                .toList();
    }

    /** Adds a name to an access file, and returns {@code NAME:PASSWORD}. */
    public static String addName(String name, String role, Path file) {
        String printed = RollcallProcess.run("access", "add", name, role, "--file", file.toString());
        return name + ":" + printed.lines().reduce((first, last) -> last).orElseThrow();
    }

    /** Returns the folder of node a. */
    public Path nodeFolder() {
        return folder.resolve("a");
    }

    /** Returns the authority to trust, in PEM format. */
    public Path trusted() {
        return folder.resolve("clients/trusted.pem");
    }

    /** Returns a client that trusts the nodes. */
    public HttpClient client() {
        return SecuredNode.trusting(folder.resolve("clients"));
    }

    /** A context that trusts the node, and that can also take its place. */
    public SSLContext tls() {
        try {
            KeyManager identity = IdentityFiles.open(
                            nodeFolder().resolve("key.pem"), nodeFolder().resolve("certificate.pem"))
                    .keyManager();
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    new KeyManager[] {identity},
                    new TrustManager[] {TrustedFile.open(trusted()).trustManager()},
                    null);
            return context;
        } catch (UnusableFileException | GeneralSecurityException unusable) {
            throw new IllegalStateException(unusable);
        }
    }
}
