package io.rollcall.server.platform.issuers;

import io.rollcall.client.wire.Sha256;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.config.rules.Issuer;
import io.rollcall.server.platform.files.DataFolder;
import io.rollcall.server.platform.files.SyncedFile;
import io.rollcall.server.platform.files.UnsavedFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last good keys of one {@link Issuer#keySource} in {@code data-dir}, for a restart while the provider is down.
 * Thread-safe.
 *
 * <p>Release 6 names its file by the URL alone. This class reads that file unless the URL has several sources, and
 * deletes it after the first save.
 */
final class SavedKeys {
    private static final Logger log = LoggerFactory.getLogger(SavedKeys.class);

    /** Begins the copy that release 7 keeps under the name of release 6. Its keys may be from another source. */
    private static final String COPY = "{\"copy\":true,";

    private final Issuer issuer;
    private final Path file;
    private final Path fileOfUrl;
    private final boolean isOnlySource;
    private final UnsavedFiles.Saver saver;
    private String saved = "";

    SavedKeys(Config config, Issuer issuer, UnsavedFiles unsaved) {
        this.issuer = issuer;
        file = file(config, issuer.keySource());
        fileOfUrl = file(config, issuer.url());
        isOnlySource = config.get(Keys.ISSUERS).stream()
                .filter(other -> other.url().equals(issuer.url()))
                .allMatch(other -> other.keySource().equals(issuer.keySource()));
        saver = unsaved.track(
                UnsavedFiles.Severity.PROBLEM,
                "save the keys of issuer " + issuer.name() + " in " + file,
                "a restart needs the provider; make data-dir writable");
    }

    private static Path file(Config config, String owner) {
        byte[] hash = Sha256.newDigest().digest(owner.getBytes(StandardCharsets.UTF_8));
        return config.nodeFile("keys-" + HexFormat.of().formatHex(hash, 0, 16));
    }

    synchronized SigningKeys read() {
        return (isOnlySource ? read(fileOfUrl) : Optional.<SigningKeys>empty())
                .or(() -> read(file))
                .orElse(SigningKeys.NONE);
    }

    private Optional<SigningKeys> read(Path from) {
        if (!Files.exists(from)) {
            return Optional.empty();
        }
        try {
            String json = Provider.read("the file", from);
            return json.startsWith(COPY) ? Optional.empty() : Optional.of(SigningKeys.parse(from.toString(), json));
        } catch (ProviderException unusable) {
            log.warn("ignored the saved keys of issuer {}: {}", issuer.name(), unusable.getMessage());
            return Optional.empty();
        }
    }

    /** Writes the keys if they have changed, and returns whether the file has them. Blocks. */
    synchronized boolean save(SigningKeys keys) {
        String json = keys.toJson();
        if (saver.hasFailed() || !json.equals(saved) || !Files.exists(file)) {
            saver.save(() -> {
                DataFolder.createFor(file);
                SyncedFile.update(file, json);
                if (Files.deleteIfExists(fileOfUrl)) {
                    SyncedFile.syncFolderOf(fileOfUrl);
                }
                saved = json;
            });
        }
        return !saver.hasFailed();
    }
}
