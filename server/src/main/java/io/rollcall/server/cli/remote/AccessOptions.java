package io.rollcall.server.cli.remote;

import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.client.tls.UnusableFileException;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.platform.config.CommandVariable;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.config.InvalidConfigException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say in which namespace to ask, and how to reach secured nodes. */
public final class AccessOptions {
    @Option(
            names = "--trusted-file",
            paramLabel = "FILE",
            description = "CA certificate (PEM) for https URLs. Default: ROLLCALL_TRUSTED_FILE, or Java's trust store.")
    private @Nullable String trustedFile;

    @Option(
            names = "--credentials-file",
            paramLabel = "FILE",
            description =
                    "File with name:password or a token, for URLs without credentials. Default: ROLLCALL_CREDENTIALS_FILE.")
    private @Nullable String credentialsFile;

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "Private key (PEM) of the client certificate. Default: ROLLCALL_KEY_FILE.")
    private @Nullable String keyFile;

    @Option(
            names = "--certificates-file",
            paramLabel = "FILE",
            description = "Client certificate (PEM). Default: ROLLCALL_CERTIFICATES_FILE.")
    private @Nullable String certificatesFile;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "The namespace of the instances. Default: ROLLCALL_NAMESPACE, or public.")
    private @Nullable String namespace;

    /** Reads the files. */
    public NodeAccess open(Console console) {
        Optional<OptionValue> trusted = OptionValue.of(trustedFile, CommandVariable.TRUSTED_FILE, console);
        return new NodeAccess(
                trusted.map(AccessOptions::open),
                identity(console),
                OptionValue.of(credentialsFile, CommandVariable.CREDENTIALS_FILE, console)
                        .map(file -> CredentialsFile.authorization(file.source(), Path.of(file.value()))),
                credentialsFile != null,
                SavedLogins.of(console.environment()),
                namespace(console),
                console.timeouts());
    }

    Optional<OptionValue> namespace(Console console) {
        return OptionValue.of(namespace, CommandVariable.NAMESPACE, console).map(AccessOptions::checked);
    }

    /** Returns the options that name files, with their values. */
    List<String> typedFiles() {
        List<String> words = new ArrayList<>();
        if (trustedFile != null) {
            words.addAll(List.of(CommandVariable.TRUSTED_FILE.option(), trustedFile));
        }
        if (credentialsFile != null) {
            words.addAll(List.of(CommandVariable.CREDENTIALS_FILE.option(), credentialsFile));
        }
        if (keyFile != null) {
            words.addAll(List.of(CommandVariable.KEY_FILE.option(), keyFile));
        }
        if (certificatesFile != null) {
            words.addAll(List.of(CommandVariable.CERTIFICATES_FILE.option(), certificatesFile));
        }
        return words;
    }

    private Optional<IdentityFiles> identity(Console console) {
        Optional<OptionValue> key = OptionValue.of(keyFile, CommandVariable.KEY_FILE, console);
        Optional<OptionValue> chain = OptionValue.of(certificatesFile, CommandVariable.CERTIFICATES_FILE, console);
        if (key.isEmpty() && chain.isEmpty()) {
            return Optional.empty();
        }
        if (key.isEmpty() || chain.isEmpty()) {
            throw new CommandFailedException(key.or(() -> chain).orElseThrow().source()
                    + ": a client certificate needs both --key-file and --certificates-file");
        }
        Path keyPath = Path.of(key.get().value());
        try {
            return Optional.of(IdentityFiles.open(keyPath, Path.of(chain.get().value())));
        } catch (UnusableFileException unusable) {
            OptionValue wrong = unusable.file().equals(keyPath) ? key.get() : chain.get();
            throw new InvalidConfigException(wrong.source() + ": " + unusable.getMessage());
        }
    }

    private static OptionValue checked(OptionValue namespace) {
        if (!Namespace.isName(namespace.value())) {
            throw new CommandFailedException(namespace.source() + ": " + Namespace.whyNoName(namespace.value()));
        }
        return namespace;
    }

    private static TrustedFile open(OptionValue file) {
        try {
            return TrustedFile.open(Path.of(file.value()));
        } catch (UnusableFileException unusable) {
            throw new InvalidConfigException(file.source() + ": " + unusable.getMessage());
        }
    }
}
