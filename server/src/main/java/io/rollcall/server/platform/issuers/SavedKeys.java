package io.rollcall.server.platform.issuers;

import io.rollcall.client.wire.Sha256;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.rules.Issuer;
import io.rollcall.server.platform.files.DataFolder;
import io.rollcall.server.platform.files.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last good keys of an issuer in {@code data-dir}, for a restart while the provider is down. Thread-safe. */
final class SavedKeys {
    private static final Logger log = LoggerFactory.getLogger(SavedKeys.class);

    private final Issuer issuer;
    private final Path file;
    private String saved = "";
    private volatile Optional<String> warning = Optional.empty();

    /** The file name is a hash of the issuer's URL, so the old keys are not used after the URL changes. */
    SavedKeys(Config config, Issuer issuer) {
        this.issuer = issuer;
        byte[] hash = Sha256.newDigest().digest(issuer.url().getBytes(StandardCharsets.UTF_8));
        file = config.nodeFile("keys-" + HexFormat.of().formatHex(hash, 0, 16));
    }

    SigningKeys read() {
        try {
            return Files.exists(file)
                    ? SigningKeys.parse(file.toString(), Provider.read("the file", file))
                    : SigningKeys.NONE;
        } catch (ProviderException unusable) {
            log.warn("ignored the saved keys of issuer {}: {}", issuer.name(), unusable.getMessage());
            return SigningKeys.NONE;
        }
    }

    /** Writes the keys if they have changed, and returns whether the file has them. Blocks. */
    synchronized boolean save(SigningKeys keys) {
        String json = keys.toJson();
        try {
            if (!json.equals(saved) || !Files.exists(file)) {
                DataFolder.createFor(file);
                PrivateFile.replace(file, json);
                saved = json;
            }
            warning = Optional.empty();
        } catch (IOException failed) {
            saved = "";
            String text = "cannot save the keys of issuer " + issuer.name() + " in " + file + " (" + failed
                    + "), so a restart needs the provider; make data-dir writable";
            if (warning.isEmpty()) {
                log.warn(text);
            }
            warning = Optional.of(text);
        }
        return warning.isEmpty();
    }

    Optional<String> warning() {
        return warning;
    }
}
