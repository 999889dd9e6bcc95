package io.rollcall.server.platform.access;

import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/** The access control of a node that has an access file. */
public final class AccessControl {

    private final Credentials credentials;
    private final AccessFileReloads reloads;
    private final AuditLog audit;
    private final UnsecuredCallers unsecured;
    private final VipRules vips;
    private final boolean admitsAnonymous;

    /**
     * Reads the access file.
     *
     * @param isRegistered tests whether an application has instances; the name is in upper case
     * @throws InvalidConfigException if the file is wrong
     */
    public AccessControl(Path file, Config config, Environment environment, Predicate<String> isRegistered) {
        audit = new AuditLog(environment::nanos);
        unsecured = new UnsecuredCallers(environment::nanos);
        AccessFile first = read(file);
        LoginTokens tokens = new LoginTokens(config.get(Keys.TLS_KEY_FILE), environment.wall(), environment.random());
        credentials = new Credentials(first, environment.loop("passwords"), tokens);
        reloads = new AccessFileReloads(file, first, environment.loop("access-file"), credentials::replace);
        vips = new VipRules(config.get(Keys.ACCESS_STRICT_VIPS), credentials, isRegistered);
        admitsAnonymous = config.get(Keys.ACCESS_ANONYMOUS).equals("all");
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

    public Credentials credentials() {
        return credentials;
    }

    public VipRules vips() {
        return vips;
    }

    /** Present while the file has an error, and an older version is in use. */
    public Optional<String> warning() {
        return reloads.warning();
    }

    public AuditLog audit() {
        return audit;
    }

    /** Whether callers without known credentials may do everything. */
    public boolean admitsAnonymous() {
        return admitsAnonymous;
    }

    public UnsecuredCallers unsecured() {
        return unsecured;
    }
}
