package io.rollcall.server.process;

import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.client.tls.UnusableFileException;
import io.rollcall.server.system.clients.spring.SpringClient;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * What {@code rollcall init} writes and prints for one node on loopback.
 *
 * @param folder the folder that it created
 * @param lines the settings that it prints for a Spring application
 */
public record SecuredSetup(Path folder, List<String> lines) {
    private static final String URL = "eureka.client.service-url.defaultZone=";

    public static SecuredSetup create() {
        try {
            return create(Files.createTempDirectory(Path.of("target").toAbsolutePath(), "secured"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Writes the files of a node below this folder. */
    public static SecuredSetup create(Path parent) {
        Path folder = parent.resolve("secured");
        String printed = RollcallProcess.run("init", "--folder", folder.toString(), "a=127.0.0.1:" + Ports.free());
        return new SecuredSetup(
                folder,
                printed.lines()
                        .filter(line -> line.startsWith("eureka.client."))
                        .map(line -> line.replace("file:", "file:" + folder.resolve("clients") + "/"))
                        .toList());
    }

    /** The URL for clients, with their name and secret. */
    String serviceUrl() {
        return lines.get(0).substring(URL.length());
    }

    /** The URL for a client with another name and secret. */
    public String serviceUrl(String credentials) {
        return serviceUrl().replaceFirst("//.*@", "//" + credentials + "@");
    }

    /** Adds a name to an access file, and returns it with its secret: {@code NAME:SECRET}. */
    public static String addName(String name, String role, Path file) {
        String printed = RollcallProcess.run("access", "add", name, role, "--file", file.toString());
        return name + ":" + printed.lines().reduce((first, last) -> last).orElseThrow();
    }

    /** The settings by which a Spring application trusts the node: those that {@code rollcall init} prints, if it can. */
    public List<String> springTrust(SpringClient.Transport transport) {
        // Spring's WebClient transport ignores eureka.client.tls.*.
        return transport == SpringClient.Transport.WEB_CLIENT
                ? List.of(
                        "spring.ssl.bundle.pem.rollcall.truststore.certificate=file:" + trusted(),
                        "spring.http.reactiveclient.ssl.bundle=rollcall")
                : lines.subList(1, lines.size());
    }

    public Path nodeFolder() {
        return folder.resolve("a");
    }

    /** The authority to trust, in PEM format. */
    public Path trusted() {
        return folder.resolve("clients/trusted.pem");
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
