package io.rollcall.server.platform.http;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.access.GeneratedSecret;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Secret;
import io.rollcall.server.platform.access.proof.Condition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;

/** An access file that a test changes while nodes use it. The secret of a name is {@code NAME-secret}. */
public final class AccessList {
    private final Path path;
    private AccessFile file = AccessFile.EMPTY;

    public AccessList(Path folder) {
        path = folder.resolve("access");
        write();
    }

    private void write() {
        try {
            file.write(path);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public Path path() {
        return path;
    }

    /** The settings of a node with this file. */
    public Map<String, String> settings() {
        return Map.of("access.file", path.toString());
    }

    /** Starts a node with this file, and further settings of the form {@code key=value}. */
    public LocalNode node(String... more) {
        Map<String, String> all = LocalNode.settings(more);
        all.putAll(settings());
        return LocalNode.with(all).start();
    }

    public AccessList add(String name, String role) {
        return add(name, role, GeneratedSecret.of(secret(name)));
    }

    /** Adds a line with the password {@code shop-secret}, whose check takes no time. */
    public AccessList addShop(String role) {
        return add("shop", role, password(1_000, "5367258a4b8a2f5b113a595aa080360e788751948fe4fdf4ec33b0488722ce12"));
    }

    /** Adds the same password, whose check takes so long that more requests arrive meanwhile. */
    public AccessList addSlowShop(String role) {
        return add("shop", role, password(5_000, "706ed03d02f3e3bd32f176313318ca84432505662f13c4f9419e0ee0c6a9e792"));
    }

    private static Secret password(int rounds, String hash) {
        return Secret.parse("pbkdf2:" + rounds + ":5f5f5f5f5f5f5f5f:" + hash);
    }

    private AccessList add(String name, String role, Secret secret) {
        file = file.with(new AccessFile.Entry(Identity.parse(name, role), secret));
        write();
        return this;
    }

    public AccessList when(String name, String role, String condition) {
        file = file.with(new AccessFile.Rule(name, role, Condition.parse(condition)));
        write();
        return this;
    }

    public void remove(String name) {
        file = file.without(entry -> entry.name().equals(name));
        write();
    }

    public static String secret(String name) {
        return name + "-secret";
    }

    public static String basic(String name) {
        return basic(name, secret(name));
    }

    public static String basic(String name, String secret) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + secret).getBytes(StandardCharsets.UTF_8));
    }
}
