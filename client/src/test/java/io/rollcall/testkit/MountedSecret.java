package io.rollcall.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/**
 * A folder that is updated like a Kubernetes secret volume. Each file is a symbolic link into {@code ..data}. That is a
 * link too, and an update replaces it.
 */
public record MountedSecret(Path folder) {
    public Path token() {
        return folder.resolve("token");
    }

    public Path key() {
        return folder.resolve("tls.key");
    }

    public Path certificates() {
        return folder.resolve("tls.crt");
    }

    public void put(String token) throws IOException {
        replace(Map.of(token(), token));
    }

    public void put(TestIdentity identity) throws IOException {
        replace(Map.of(
                key(), Files.readString(identity.key()), certificates(), Files.readString(identity.certificate())));
    }

    private void replace(Map<Path, String> files) throws IOException {
        Path version = Files.createTempDirectory(Files.createDirectories(folder), "..version");
        Path data = folder.resolve("..data");
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Path name = file.getKey().getFileName();
            Files.writeString(version.resolve(name), file.getValue());
            if (!Files.isSymbolicLink(file.getKey())) {
                Files.createSymbolicLink(file.getKey(), data.resolve(name));
            }
        }
        Files.move(
                Files.createSymbolicLink(folder.resolve("..data_tmp"), version), data, StandardCopyOption.ATOMIC_MOVE);
    }
}
