package io.rollcall.server.process.traffic;

import java.io.File;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A node as its clients call it: with a name and a password, and over TLS if the URL says so.
 *
 * @param credentials {@code NAME:PASSWORD}; empty for an anonymous client
 */
public record SecuredNode(String origin, HttpClient client, String credentials) implements ShowsInstances {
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
                    .sslContext(context)
                    .build();
        } catch (GeneralSecurityException | IOException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }

    @Override
    public String url() {
        return credentials.isEmpty() ? origin : origin.replace("://", "://" + credentials + "@");
    }
}
