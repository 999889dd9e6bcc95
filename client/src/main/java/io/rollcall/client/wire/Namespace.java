package io.rollcall.client.wire;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.settings.ApplicationPattern;
import java.util.Locale;

/**
 * A part of the registry that sees no other part. The stores know no namespaces: an application's stored name has its
 * namespace as a prefix, {@code DEV/ORDERS}. Names in {@link #PUBLIC} have no prefix. No other name contains a slash.
 *
 * @param name 1 to 128 ASCII letters, digits, dashes and underscores; converted to lower case
 */
public record Namespace(String name) implements Comparable<Namespace> {

    public static final int MAX_LENGTH = 128;

    /** Longest stored name of an application. */
    public static final int MAX_STORED_LENGTH = MAX_LENGTH + 1 + InstanceKey.MAX_LENGTH;

    /** The namespace of all requests that name none. */
    public static final Namespace PUBLIC = new Namespace("public");

    /** @throws InvalidInstanceException if the name breaks the rules */
    public Namespace {
        if (!isName(name)) {
            throw new InvalidInstanceException(whyNoName(name));
        }
        name = name.toLowerCase(Locale.ROOT);
    }

    /** The rules for a name, for error messages. */
    public static String whyNoName(String text) {
        return "'" + Excerpt.of(text) + "' is not a namespace: use 1 to " + MAX_LENGTH
                + " letters, digits, dashes and underscores";
    }

    public static boolean isName(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 128 || !(Character.isLetterOrDigit(c) || c == '-' || c == '_')) {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= MAX_LENGTH;
    }

    /**
     * Checks that a stored key has a valid prefix or none, and that a path can contain the rest.
     *
     * @throws InvalidInstanceException if it does not
     */
    public static InstanceKey requireStorable(InstanceKey key) {
        shown(key).requireAddressable();
        int slash = key.app().indexOf('/');
        if (slash >= 0 && ofStored(key.app()).isPublic()) {
            throw new InvalidInstanceException(
                    "app '" + Excerpt.of(key.app()) + "' is in public, so it needs no prefix");
        }
        return key;
    }

    /**
     * Whether a pattern of the configuration matches a stored application name. {@code ORDERS*} matches in every
     * namespace, {@code DEV/ORDERS*} only in one.
     */
    public static boolean matches(String pattern, String application) {
        if (pattern.indexOf('/') < 0) {
            return ApplicationPattern.matches(pattern, shown(application));
        }
        return ApplicationPattern.matches(
                pattern, application.indexOf('/') < 0 ? "PUBLIC/" + application : application);
    }

    /** The namespace of a stored key. */
    public static Namespace of(InstanceKey key) {
        return ofStored(key.app());
    }

    /** The namespace of a stored application name. */
    public static Namespace ofStored(String application) {
        int slash = application.indexOf('/');
        return slash < 0 ? PUBLIC : new Namespace(application.substring(0, slash));
    }

    /** A stored application name without its namespace, as answers show it. */
    public static String shown(String application) {
        return application.substring(application.indexOf('/') + 1);
    }

    /** A stored key without its namespace, as answers show it. */
    public static InstanceKey shown(InstanceKey key) {
        return key.app().indexOf('/') < 0 ? key : new InstanceKey(shown(key.app()), key.id());
    }

    /** A stored instance without its namespace, as answers show it. */
    public static Instance shown(Instance instance) {
        return instance.withKey(shown(instance.key()));
    }

    public boolean isPublic() {
        return name.equals(PUBLIC.name);
    }

    /**
     * The stored name of an application in this namespace. A slash in {@code application} cannot reach another
     * namespace: the result then matches nothing.
     *
     * @param application in any letter case
     * @throws InvalidInstanceException if the name is blank
     */
    public String stored(String application) {
        String upper = InstanceKey.appName(application);
        return isPublic() && upper.indexOf('/') < 0 ? upper : name.toUpperCase(Locale.ROOT) + '/' + upper;
    }

    /** Whether a stored key is in this namespace. */
    public boolean contains(InstanceKey key) {
        String app = key.app();
        int slash = app.indexOf('/');
        return slash < 0 ? isPublic() : slash == name.length() && app.regionMatches(true, 0, name, 0, slash);
    }

    /** The stored key of an instance in this namespace. */
    public InstanceKey key(String application, String id) {
        return new InstanceKey(stored(application), id);
    }

    /** The stored form of an instance in this namespace. */
    public Instance stored(Instance instance) {
        return instance.withKey(key(instance.app(), instance.id()));
    }

    // The generated equals and hashCode call method handles, which the JVM's first compiler does not inline.
    @Override
    public boolean equals(Object other) {
        return other instanceof Namespace that && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public int compareTo(Namespace other) {
        return name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return name;
    }
}
