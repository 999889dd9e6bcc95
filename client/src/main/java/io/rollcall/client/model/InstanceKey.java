package io.rollcall.client.model;

import java.util.Locale;

/**
 * Identifies an instance by its application and its id. Application names are converted to upper case independently of
 * the locale; ids are kept as given.
 *
 * @param app upper-case application name, not blank
 * @param id instance id, not blank, case-sensitive
 */
public record InstanceKey(String app, String id) implements Comparable<InstanceKey> {
    /**
     * Longest application name or instance id that a registry accepts, in UTF-16 units. Both are part of request paths
     * and of every answer.
     */
    public static final int MAX_LENGTH = 255;

    public InstanceKey {
        app = appName(app);
        if (id.isBlank()) {
            throw new InvalidInstanceException("Missing instanceId");
        }
    }

    /**
     * Returns a key for long-term storage. Its application name is interned, because thousands of instances share it.
     *
     * @throws InvalidInstanceException if a name is blank
     */
    public static InstanceKey sharing(String app, String id) {
        return new InstanceKey(appName(app).intern(), id);
    }

    /**
     * Returns the upper-case form of an application name.
     *
     * @throws InvalidInstanceException if the name is blank
     */
    public static String appName(String name) {
        if (name.isBlank()) {
            throw new InvalidInstanceException("Missing appName");
        }
        return name.toUpperCase(Locale.ROOT);
    }

    /**
     * Checks that a request path can contain both names. Registries reject other instances at registration. Clients
     * still accept them, because an older registry may hold some.
     *
     * @throws InvalidInstanceException if a name is too long, is {@code .} or {@code ..}, or contains a slash, a
     *     control character or an unpaired surrogate
     */
    public InstanceKey requireAddressable() {
        requireAddressable("app", app);
        requireAddressable("instanceId", id);
        return this;
    }

    private static void requireAddressable(String what, String name) {
        if (name.length() > MAX_LENGTH) {
            throw new InvalidInstanceException(
                    what + " has " + name.length() + " characters; at most " + MAX_LENGTH + " are allowed");
        }
        if (name.equals(".") || name.equals("..")) {
            throw new InvalidInstanceException(what + " '" + name + "' is a step in a path, not a name");
        }
        for (int i = 0; i < name.length(); i++) {
            int c = name.codePointAt(i);
            if (c == '/'
                    || Character.isISOControl(c)
                    || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE)) {
                throw new InvalidInstanceException(
                        String.format(Locale.ROOT, "%s has U+%04X at position %d, which is not allowed", what, c, i));
            }
            i += Character.charCount(c) - 1;
        }
    }

    // The generated equals and hashCode call method handles, which the JVM's first compiler does not inline.
    @Override
    public boolean equals(Object other) {
        return other instanceof InstanceKey that && id.equals(that.id) && app.equals(that.app);
    }

    @Override
    public int hashCode() {
        return 31 * app.hashCode() + id.hashCode();
    }

    @Override
    public int compareTo(InstanceKey other) {
        int byApp = app.compareTo(other.app);
        return byApp != 0 ? byApp : id.compareTo(other.id);
    }

    @Override
    public String toString() {
        return app + "/" + id;
    }
}
