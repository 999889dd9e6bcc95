package io.rollcall.server.cli.remote;

import io.rollcall.client.internal.net.ClientTls;
import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.platform.config.CommandVariable;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.discovery.UnderscoredUrl;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The connection settings of a command: trusted certificates, login, namespace and time-outs.
 *
 * @param credentials gives the header {@code Authorization}
 * @param areCredentialsTyped whether the credentials come from the command line, and not from an environment variable
 */
public record NodeAccess(
        Optional<TrustedFile> trusted,
        Optional<IdentityFiles> identity,
        Optional<Supplier<String>> credentials,
        boolean areCredentialsTyped,
        Optional<SavedLogins> saved,
        Optional<OptionValue> namespace,
        UnaryOperator<Duration> timeouts) {
    private static final Duration CONNECT = Duration.ofSeconds(5);

    public RegistryHttp http(Duration within) {
        return new RegistryHttp(timeouts.apply(CONNECT), timeouts.apply(within), ClientTls.of(trusted, identity));
    }

    /** Parses the URL of the option or argument {@code what}. */
    public RegistryAddress address(String what, String url) {
        return orWithSaved(RegistryAddress.parse(what, url).orWith(credentials));
    }

    /**
     * Adds the saved login, unless the user gave a login or a certificate. A node would ignore the certificate if it
     * also got the saved login.
     */
    private RegistryAddress orWithSaved(RegistryAddress address) {
        return address.login().isPresent() || identity.isPresent()
                ? address
                : address.orWith(saved.flatMap(logins -> logins.find(address)));
    }

    /**
     * Returns a copy without the namespace and the earlier login. A sign-in needs neither, and must work even if that
     * login is damaged.
     */
    NodeAccess forSignIn() {
        return new NodeAccess(trusted, identity, Optional.empty(), false, Optional.empty(), Optional.empty(), timeouts);
    }

    /** Returns a copy with the login of this file, for one of two registries. Returns this object if the file is null. */
    public NodeAccess withCredentials(String option, @Nullable Path file) {
        return file == null
                ? this
                : new NodeAccess(
                        trusted,
                        identity,
                        Optional.of(CredentialsFile.authorization(option, file)),
                        true,
                        saved,
                        namespace,
                        timeouts);
    }

    /** Parses the URLs of nodes, which have commas between them and may lack the scheme. Returns at least one. */
    List<RegistryAddress> nodes(String what, String urls) {
        List<RegistryAddress> addresses = Arrays.stream(urls.split(",", -1))
                .filter(url -> !url.isBlank())
                .map(url -> address(what, withScheme(what, url.strip())))
                .toList();
        if (addresses.isEmpty()) {
            throw new CommandFailedException(what + " names no node; use a URL such as " + NodeClient.LOCAL_NODE);
        }
        return addresses;
    }

    /** Returns the address of the chosen namespace. Fails if the URL names another one. */
    public RegistryAddress inNamespace(RegistryAddress address) {
        return namespace.map(address::in).orElse(address);
    }

    /** Forgets the namespace of the variable, and keeps that of the option. */
    NodeAccess withoutDefaultNamespace() {
        Optional<OptionValue> typed =
                namespace.filter(given -> given.source().equals(CommandVariable.NAMESPACE.option()));
        return new NodeAccess(trusted, identity, credentials, areCredentialsTyped, saved, typed, timeouts);
    }

    /** Returns the nodes of {@code ROLLCALL_AT}, for commands that lack the option. */
    public List<RegistryAddress> ownNodes(Map<String, String> environment) {
        return CommandVariable.AT
                .in(environment)
                .map(urls -> nodes(CommandVariable.AT.variable(), urls))
                .orElse(List.of());
    }

    /** Parses the URL of a registry that may be foreign. Only {@link #ownNodes} get credentials from variables. */
    public RegistryAddress anyRegistry(String what, String url, Map<String, String> environment) {
        if (areCredentialsTyped) {
            return address(what, url);
        }
        RegistryAddress typed = RegistryAddress.parse(what, url);
        return orWithSaved(new RegistryAddress(
                typed.typed(),
                typed.login()
                        .or(() -> ownNodes(environment).stream()
                                .filter(own -> own.isSameNode(typed))
                                .findFirst()
                                .flatMap(RegistryAddress::login))));
    }

    /** Adds the scheme that people leave out. Credentials are sent in plain text only if the URL itself says http. */
    String withScheme(String what, String url) {
        if (url.contains("://") || url.contains("@")) {
            return url;
        }
        // A host with an underscore has no valid https URL, so it cannot have a saved login for one.
        boolean hasLogin = credentials.isPresent()
                || (UnderscoredUrl.of("http://" + url).isEmpty()
                        && address(what, "https://" + url).login().isPresent());
        return (hasLogin || trusted.isPresent() || identity.isPresent() ? "https://" : "http://") + url;
    }
}
