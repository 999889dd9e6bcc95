package io.rollcall.server.platform.access;

import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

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
     * @throws InvalidConfigException if the file is wrong
     */
    public static AccessControl open(
            Path file, Config config, Environment environment, Predicate<StoredName> isRegistered) {
        AccessFile first = read(file);
        LoginTokens tokens = new LoginTokens(config, environment.wall(), environment.random());
        Credentials credentials = new Credentials(first, environment.loop("passwords"), tokens);
        return new AccessControl(
                credentials,
                new AccessFileReloads(file, first, environment.loop("access-file"), credentials::replace),
                new VipRules(config.get(Keys.ACCESS_STRICT_VIPS), credentials, isRegistered),
                new AuditLog(environment::nanos),
                new UnsecuredCallers(environment::nanos),
                config.get(Keys.ACCESS_ANONYMOUS).equals("all"));
    }

    private static AccessFile read(Path file) {
        try {
            return AccessFile.read(file);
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
