package io.rollcall.server.cli.remote;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.files.SyncedFile;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The tokens of {@code rollcall login}: one private credentials file for each node. The file's name is the node's URL
 * with scheme, port and context path, so a token is never sent anywhere else.
 */
public record SavedLogins(Path folder) {
    /** Returns nothing for a user without a home folder. */
    public static Optional<SavedLogins> of(Map<String, String> environment) {
        Function<String, Optional<Path>> variable =
                name -> Optional.ofNullable(environment.get(name)).flatMap(SavedLogins::absolute);
        return variable.apply("XDG_CONFIG_HOME")
                .or(() -> variable.apply("APPDATA"))
                .or(() -> variable.apply("HOME").map(home -> home.resolve(".config")))
                .map(config -> new SavedLogins(config.resolve("rollcall").resolve("logins")));
    }

    private static Optional<Path> absolute(String path) {
        try {
            return Optional.of(Path.of(path)).filter(Path::isAbsolute);
        } catch (InvalidPathException unusable) {
            // The locale may be unable to encode the path. Commands that need no login must still work.
            return Optional.empty();
        }
    }

    /** Returns the source of the header {@code Authorization} for a node. */
    Optional<Supplier<String>> find(RegistryAddress node) {
        return Optional.of(file(node))
                .filter(Files::isRegularFile)
                .map(file -> CredentialsFile.authorization("the saved login", file));
    }

    /** Replaces the node's file in one step, because a running command may read it. */
    public void save(RegistryAddress node, String token) {
        try {
            Files.createDirectories(folder);
            SyncedFile.replace(file(node), SyncedFile.Content.of(token + "\n"));
        } catch (IOException failed) {
            throw new CommandFailedException("cannot save the login in " + folder + ": " + TextFile.reason(failed));
        }
    }

    private Path file(RegistryAddress node) {
        return folder.resolve(URLEncoder.encode(node.withoutNamespace(), StandardCharsets.UTF_8));
    }
}
