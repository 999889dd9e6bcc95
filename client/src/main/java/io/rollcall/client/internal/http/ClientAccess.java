package io.rollcall.client.internal.http;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.settings.LoginFiles;
import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TokenFile;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.client.tls.UnusableFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The certificates that a client trusts, and its own credentials: a client certificate, a password or a token. */
public record ClientAccess(
        Optional<TrustedFile> trusted, Optional<IdentityFiles> identity, Authorization authorization) {

    /** Gives the header {@code Authorization} for each request. */
    @FunctionalInterface
    public interface Authorization {
        /** Returns null to send no header. May block. */
        @Nullable
        String at(ServerAddress server);
    }

    private interface Opener<T> {
        T open(Path file) throws UnusableFileException;
    }

    /** Reads the files of the settings, or throws {@link IllegalArgumentException}. */
    static ClientAccess open(ClientSettings settings) {
        LoginFiles login = settings.login();
        Optional<TokenFile> token = open("token", login.tokenFile(), TokenFile::open);
        return new ClientAccess(
                open("trust", settings.calls().trusted(), TrustedFile::open),
                open(
                        "certificate",
                        login.keyFile(),
                        key -> IdentityFiles.open(key, Objects.requireNonNull(login.certificatesFile()))),
                server -> server.authorization() == null && token.isPresent()
                        ? "Bearer " + token.get().newest()
                        : server.authorization());
    }

    private static <T> Optional<T> open(String setting, @Nullable Path file, Opener<T> opener) {
        try {
            return file == null ? Optional.empty() : Optional.of(opener.open(file));
        } catch (UnusableFileException unusable) {
            throw new IllegalArgumentException(setting + ": " + unusable.getMessage(), unusable);
        }
    }
}
