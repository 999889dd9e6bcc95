package io.rollcall.server.cli.remote;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.platform.discovery.UnderscoredUrl;
import io.rollcall.server.platform.logging.Words;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A registry's URL as the user typed it, with or without {@code /eureka/}. Credentials are never printed.
 *
 * @param login gives the header {@code Authorization} for each request, because a token may be renewed
 */
public record RegistryAddress(URI typed, Optional<Supplier<String>> login) {
    /** Parses the URL of the option {@code what}. No message contains a part that could be a password. */
    public static RegistryAddress parse(String what, String text) {
        try {
            URI url = new URI(UnderscoredUrl.resolved(text.strip()));
            ServerAddress server = ServerAddress.of(url, "");
            URI base = server.base();
            // URLs copied from a browser often end with apps/.
            return new RegistryAddress(
                    base.getPath().endsWith("/apps/") ? base.resolve("..") : base,
                    Optional.ofNullable(server.authorization()).map(header -> () -> header));
        } catch (UnknownHostException unknown) {
            throw new CommandFailedException(
                    "the host of " + what + ", " + unknown.getMessage() + ", is not known: is its name right?");
        } catch (URISyntaxException broken) {
            throw wrong(
                    what,
                    "cannot be read (" + broken.getReason() + "); odd characters in a password are written as %xx");
        } catch (IllegalArgumentException broken) {
            String hint = text.contains("@") ? "; odd characters in a password are written as %xx" : "";
            throw wrong(what, "is not one of a registry: " + broken.getMessage() + hint);
        }
    }

    /** Adds a login, unless the URL has its own. */
    public RegistryAddress orWith(Optional<Supplier<String>> other) {
        return new RegistryAddress(typed, login.or(() -> other));
    }

    /** Returns the header for the next request. Never print it. */
    public Optional<String> authorization() {
        return login.map(Supplier::get);
    }

    /** Returns the address of a namespace of this registry. */
    public RegistryAddress in(OptionValue namespace) {
        try {
            return new RegistryAddress(
                    ServerAddress.of(typed, "").inNamespace(namespace.value()).base(), login);
        } catch (IllegalArgumentException wrong) {
            throw new CommandFailedException(
                    namespace.source() + ": " + Words.printable(String.valueOf(wrong.getMessage())));
        }
    }

    /** Returns the address of a namespace of the same node, whichever one this URL names. */
    RegistryAddress switchedTo(Namespace namespace) {
        return new RegistryAddress(
                URI.create(withoutNamespace() + (namespace.isPublic() ? "" : "ns/" + namespace + "/")), login);
    }

    /** The namespace that the URL names. */
    public Optional<String> namespace() {
        return ServerAddress.of(typed, "").namespace();
    }

    /** Whether both addresses lead to the same node, in any namespaces. */
    boolean isSameNode(RegistryAddress other) {
        return withoutNamespace().equals(other.withoutNamespace());
    }

    /** Returns the URL of the node itself, without a login. */
    public String withoutNamespace() {
        return root().toString().replaceFirst("(?<!/)/ns/[^/]+/$", "/");
    }

    private static CommandFailedException wrong(String what, String why) {
        return new CommandFailedException(
                "the URL of " + what + " " + why + "; use one such as http://127.0.0.1:8761/eureka/");
    }

    /** Where {@code apps} may be: below {@code eureka/} at Spring's servers, {@code eureka/v2/} at Netflix's. */
    public List<URI> bases() {
        String path = typed.getPath();
        return path.endsWith("/eureka/") || path.endsWith("/v2/")
                ? List.of(typed, typed.resolve("v2/"))
                : List.of(typed.resolve("eureka/"), typed, typed.resolve("eureka/v2/"));
    }

    /** Returns the root of Rollcall's own API: the URL without the suffix for Eureka clients. */
    public URI root() {
        return typed.resolve(typed.getRawPath().replaceFirst("/(eureka/v2|eureka|v2)/$", "/"));
    }

    /** Returns {@code name:password}; empty unless the login is a password. Never print the result. */
    public Optional<String> credentials() {
        return authorization()
                .filter(header -> header.startsWith("Basic "))
                .map(basic -> new String(
                        Base64.getDecoder().decode(basic.replaceFirst("^Basic ", "")), StandardCharsets.UTF_8));
    }

    /** Returns the URL with which Eureka clients call this registry. It contains the credentials, so never print it. */
    public URI serviceUrl() {
        String user = credentials().orElse(null);
        URI url = root().resolve("eureka/");
        try {
            return new URI(url.getScheme(), user, url.getHost(), url.getPort(), url.getPath(), null, null);
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException("the parts of a URL make no URL", impossible);
        }
    }

    @Override
    public String toString() {
        return login.isPresent() ? typed.toString().replaceFirst("//", "//***@") : typed.toString();
    }
}
