package io.rollcall.server.platform.config.rules;

import io.rollcall.server.platform.network.IpLiteral;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One entry of the setting {@code issuers}.
 *
 * @param name the name by which conditions in the access file, and the history, refer to this issuer
 * @param url the exact value of the claim {@code iss}
 * @param audience the value that the claim {@code aud} must contain. A sign-in also uses it as the client id
 * @param nameClaim the claim that names the caller
 * @param keysUrl the URL of the keys, which replaces discovery. At most one of it and {@code keysFile} is present
 * @param tokenFile contains the Bearer token for fetching the discovery document and the keys
 * @param grace how long an expired token keeps its instances alive; zero for no grace period
 */
public record Issuer(
        String name,
        String url,
        String audience,
        String nameClaim,
        Optional<URI> keysUrl,
        Optional<Path> keysFile,
        Optional<Path> trustedFile,
        Optional<Path> tokenFile,
        Duration grace,
        Optional<SignIn> signIn) {

    /**
     * The settings with which people sign in at an issuer.
     *
     * @param life how long a login lasts
     * @param scopes the OAuth scopes, which always include {@code openid}
     */
    public record SignIn(Duration life, Optional<Path> secretFile, List<String> scopes) {}

    /** Identifies where the keys come from. Two Kubernetes clusters can have the same URL and different keys. */
    public String keySource() {
        return Stream.of(keysUrl, keysFile, trustedFile, tokenFile)
                .map(part -> part.map(Object::toString).orElse(""))
                .collect(Collectors.joining("\n", url + "\n", ""));
    }

    /** Returns the text that nodes compare. It omits the paths of files. */
    public String sharedForm() {
        return List.of(
                        name,
                        url,
                        audience,
                        nameClaim,
                        grace,
                        signIn.map(in -> List.of(in.life, new TreeSet<>(in.scopes)))
                                .orElse(List.of()))
                .toString();
    }

    /**
     * Parses a URL of a provider. The URL must use https or a loopback address, because whoever can forge the
     * provider's answers can log in as anyone.
     *
     * @param what names the URL in the message of the {@link IllegalArgumentException}
     */
    public static URI secureUrl(String what, String text) {
        URI url;
        try {
            url = new URI(text);
        } catch (URISyntaxException wrong) {
            throw new IllegalArgumentException(what + " is malformed: " + wrong.getReason());
        }
        if (url.getHost() == null || url.getRawUserInfo() != null || url.getRawFragment() != null) {
            throw new IllegalArgumentException(what + " needs a host, and must have no user or fragment");
        }
        boolean isLoopback = IpLiteral.isLoopback(url.getHost());
        if (!"https".equals(url.getScheme()) && !(isLoopback && "http".equals(url.getScheme()))) {
            throw new IllegalArgumentException(what + " must begin with https://, or with http:// on loopback");
        }
        return url;
    }
}
