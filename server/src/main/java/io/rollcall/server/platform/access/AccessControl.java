package io.rollcall.server.platform.access;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.access.proof.TokenVerifier;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.config.rules.Issuer;
import io.rollcall.server.platform.memory.HeapBudget;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        AccessFile first = read(file);
        Set<String> sources = sources(config);
        Loop loop = environment.loop("access-file");
        ProofLogins proofs = new ProofLogins(first, verifier, environment.wall(), loop, budget);
        LoginTokens tokens = new LoginTokens(config, environment.wall(), environment.random());
        Credentials credentials = new Credentials(first, environment.loop("passwords"), tokens, proofs);
        return new AccessControl(
                credentials,
                new AccessFileReloads(file, first, sources, loop, credentials::replace),
                new VipRules(config.get(Keys.ACCESS_STRICT_VIPS), credentials, isRegistered),
                new AuditLog(environment::nanos),
                new UnsecuredCallers(environment::nanos),
                config.get(Keys.ACCESS_ANONYMOUS).equals("all"));
    }

    /** The sources that a condition can name. */
    public static Set<String> sources(Config config) {
        return Stream.concat(
                        config.get(Keys.ISSUERS).stream().map(Issuer::name),
                        config.get(Keys.TLS_CLIENT_TRUSTED_FILE).stream().map(authorities -> Proof.CERTIFICATE))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static AccessFile read(Path file) {
        try {
            return AccessFile.read(file);
        } catch (InvalidConfigException wrong) {
            throw new InvalidConfigException("access.file: " + wrong.getMessage());
        }
    }

    /** The login of a request; null for an anonymous sender. An expired token never gives fewer rights than no token. */
    public @Nullable Login loginOf(Authentication authentication) {
        return authentication instanceof Authentication.Known known
                        && !(admitsAnonymous && known.login().identity().hasExpired())
                ? known.login()
                : null;
    }

    /** Follows the changes of the file from now on. */
    public void start() {
        reloads.start();
    }

    /** Present while the file has an error, or a line with an unknown source. */
    public Optional<String> warning() {
        return reloads.warning();
    }
}
