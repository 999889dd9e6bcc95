package io.rollcall.server.platform;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;

/**
 * The name of an application with its {@link Namespace}, such as {@code DEV/ORDERS}. In the namespace {@code public},
 * the stored name equals the name that callers see, so code that confuses the two would seem to work. The separate type
 * lets the compiler catch that mistake.
 */
public record StoredName(String text) {
    /** Creates a stored name. {@code application} must have no namespace, and may be in any letter case. */
    public static StoredName of(Namespace namespace, String application) {
        return new StoredName(namespace.stored(application));
    }

    public static StoredName of(InstanceKey stored) {
        return new StoredName(stored.app());
    }

    public Namespace namespace() {
        return Namespace.ofStored(text);
    }

    /** The name without its namespace, as answers show it. */
    public String shown() {
        return Namespace.shown(text);
    }

    /** The name for a reader in some namespace. It includes its own namespace if that differs. */
    public String shownIn(Namespace reader) {
        return shown() + (namespace().equals(reader) ? "" : " in " + namespace());
    }

    @Override
    public String toString() {
        return text;
    }
}
