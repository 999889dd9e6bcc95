package io.rollcall.server.process.traffic;

import io.rollcall.testkit.HttpAnswer;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A node as its clients call it: with a name and a secret, and over TLS if the URL says so.
 *
 * @param credentials {@code NAME:SECRET}; empty for an anonymous client
 */
public record SecuredNode(String url, HttpClient client, String credentials) implements ShowsInstances {
    /** Returns a client that trusts the nodes of {@code rollcall init}. */
    public static HttpClient trusting(Path clients) {
        try {
            File file = clients.resolve("trusted.p12").toFile();
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(KeyStore.getInstance(file, "rollcall".toCharArray()));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(Duration.ofSeconds(2))
                    .sslContext(context)
                    .build();
        } catch (GeneralSecurityException | IOException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }

    @Override
    public HttpAnswer send(String method, String path, byte[] body, String... headers) {
        if (credentials.isEmpty()) {
            return ShowsInstances.super.send(method, path, body, headers);
        }
        String[] all = Arrays.copyOf(headers, headers.length + 2);
        all[headers.length] = "Authorization";
        all[headers.length + 1] =
                "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
        return ShowsInstances.super.send(method, path, body, all);
    }

    @Override
    public HttpAnswer trySend(String method, String path, String json, Duration patience) {
        try {
            return send(method, path, json, "Accept", "application/json", "Content-Type", "application/json");
        } catch (UncheckedIOException lost) {
            return new HttpAnswer("", new byte[0], Duration.ZERO);
        }
    }
}
