package io.rollcall.server.platform.access;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/** The access control of a node that has an access file. */
public final class AccessControl implements AutoCloseable {
    private final ThreadLoop files = new ThreadLoop("access-file");
    private final ThreadLoop passwords = new ThreadLoop("passwords");
    private final Credentials credentials;
    private final AccessFileReloads reloads;
    private final AuditLog audit = new AuditLog(files::nanos);
    private final UnsecuredCallers unsecured = new UnsecuredCallers(files::nanos);
    private final VipRules vips;
    private final boolean admitsAnonymous;

    /**
     * Reads the access file.
     *
     * @param isRegistered tests whether an application has instances; the name is in upper case
     * @throws InvalidConfigException if the file is wrong
     */
    public AccessControl(Path file, Config config, Predicate<String> isRegistered) {
        AccessFile first = read(file);
        credentials = new Credentials(first, passwords);
        reloads = new AccessFileReloads(file, first, files, credentials::replace);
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

    @Override
    public void close() {
        files.close();
        passwords.close();
    }
}
