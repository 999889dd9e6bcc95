package io.rollcall.server.platform.access;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.access.proof.TokenVerifier;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.memory.HeapBudget;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The access control of a node that has an access file.
 *
 * @param admitsAnonymous whether callers without known credentials may do everything
 */
public record AccessControl(
        Credentials credentials,
        AccessFileReloads reloads,
        VipRules vips,
        AuditLog audit,
        UnsecuredCallers unsecured,
        boolean admitsAnonymous) {
    /**
     * Reads the access file.
     *
     * @param isRegistered tests whether an application has instances; the name is in upper case
     * @param verifier null on a node without issuers
     * @throws InvalidConfigException if the file is wrong
     */
    public static AccessControl open(
            Path file,
            Config config,
            Environment environment,
            Predicate<StoredName> isRegistered,
            HeapBudget budget,
            @Nullable TokenVerifier verifier) {
        Set<String> sources = new HashSet<>(verifier == null ? Set.of() : verifier.sources());
        config.get(Keys.TLS_CLIENT_TRUSTED_FILE).ifPresent(authorities -> sources.add(Proof.CERTIFICATE));
        AccessFile first = read(file, sources);
        Loop loop = environment.loop("access-file");
        ProofLogins proofs = new ProofLogins(first, verifier, environment.wall(), loop, budget);
        LoginTokens tokens = new LoginTokens(config, environment.wall(), environment.random());
        Credentials credentials = new Credentials(first, environment.loop("passwords"), tokens, proofs);
        return new AccessControl(
                credentials,
                new AccessFileReloads(
                        file, first, loop, next -> credentials.replace(next.requireSources(file, sources))),
                new VipRules(config.get(Keys.ACCESS_STRICT_VIPS), credentials, isRegistered),
                new AuditLog(environment::nanos),
                new UnsecuredCallers(environment::nanos),
                config.get(Keys.ACCESS_ANONYMOUS).equals("all"));
    }

    private static AccessFile read(Path file, Set<String> sources) {
        try {
            return AccessFile.read(file).requireSources(file, sources);
        } catch (InvalidConfigException wrong) {
            throw new InvalidConfigException("access.file: " + wrong.getMessage());
        }
    }

    /** Follows the changes of the file from now on. */
    public void start() {
        reloads.start();
    }

    /** Present while the file has an error, and an older version is in use. */
    public Optional<String> warning() {
        return reloads.warning();
    }
}
