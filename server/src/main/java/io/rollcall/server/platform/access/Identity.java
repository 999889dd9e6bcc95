package io.rollcall.server.platform.access;

import io.rollcall.client.settings.ApplicationPattern;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who a caller is, and what it may do.
 *
 * @param patterns the applications that a {@link Role#REGISTER} may change, see {@link ApplicationPattern}; else empty
 * @param namespaces patterns, in lower case, of the namespaces in which the role applies. Without any, {@code operate}
 *     and {@code admin} apply everywhere, and the other roles in {@code public}
 */
public record Identity(String name, Role role, List<String> patterns, List<String> namespaces) {
    private static final String ROLES = "read, register=PATTERNS, operate, eureka and admin";
    private static final int LONGEST_NAME = 128;

    /** The end of a refusal names the application, and must not be cut off. */
    private static final int LONGEST_PATTERNS = 100;

    public Identity {
        patterns = List.copyOf(patterns);
        namespaces = List.copyOf(namespaces);
        if (!namespaces.isEmpty() && (role == Role.ADMIN || role == Role.EUREKA)) {
            throw new IllegalArgumentException(
                    "only the roles read, register and operate can be limited to namespaces");
        }
        if (patterns.isEmpty() == (role == Role.REGISTER)) {
            throw new IllegalArgumentException("the role register has patterns, and no other");
        }
    }

    public Identity(String name, Role role, List<String> patterns) {
        this(name, role, patterns, List.of());
    }

    /**
     * Parses a name and a role as they are written in the access file, for example {@code register=ORDERS*,CART} or
     * {@code register@dev,test=ORDERS*}.
     *
     * @throws IllegalArgumentException if one is not allowed; the message says what is
     */
    public static Identity parse(String name, String role) {
        boolean isPrintable = name.chars().noneMatch(c -> Character.isWhitespace(c) || Character.isISOControl(c));
        if (name.isEmpty()
                || name.length() > LONGEST_NAME
                || !isPrintable
                || name.contains(":")
                || name.startsWith("#")) {
            throw new IllegalArgumentException("'" + Excerpt.of(name) + "' is no name; use 1 to " + LONGEST_NAME
                    + " characters without spaces and colons, and no # in front");
        }
        // An application's name may contain an at sign, so the namespaces stand before the equals sign.
        int equals = role.contains("=") ? role.indexOf('=') : role.length();
        int at = role.substring(0, equals).indexOf('@');
        return at < 0
                ? parseRole(name, role)
                : parseRole(name, role.substring(0, at) + role.substring(equals))
                        .in(role.substring(at + 1, equals));
    }

    /**
     * Returns this identity, limited to namespaces.
     *
     * @param list names with commas between, in which a star stands for any characters
     * @throws IllegalArgumentException if a name is not allowed, or the role cannot be limited
     */
    public Identity in(String list) {
        List<String> names = Stream.of(list.toLowerCase(Locale.ROOT).split(",", -1))
                .map(String::strip)
                .toList();
        if (!names.stream().allMatch(each -> Namespace.isName(each.replace('*', '-')))) {
            throw new IllegalArgumentException("'" + Excerpt.of(list) + "' is not a list of namespaces; write their"
                    + " names with commas between, and * for any part of one: read@dev,team-* or register@dev=ORDERS");
        }
        return new Identity(name, role, patterns, names);
    }

    private static Identity parseRole(String name, String role) {
        String lower = role.toLowerCase(Locale.ROOT);
        if (List.of("read", "operate", "eureka", "admin").contains(lower)) {
            return new Identity(name, Role.valueOf(lower.toUpperCase(Locale.ROOT)), List.of());
        }
        if (!lower.startsWith("register")) {
            throw new IllegalArgumentException("'" + Excerpt.of(role) + "' is no role; the roles are " + ROLES);
        }
        return new Identity(name, Role.REGISTER, patterns(role.substring("register".length())));
    }

    private static List<String> patterns(String text) {
        try {
            List<String> patterns = text.startsWith("=") ? ApplicationPattern.list(text.substring(1)) : List.of();
            if (!patterns.isEmpty()) {
                return patterns;
            }
        } catch (IllegalArgumentException wrong) {
            // refused below
        }
        throw new IllegalArgumentException("the role register needs names of applications, * for any part of one, with"
                + " commas between: register=ORDERS*,CART or register=*");
    }

    /** Whether this caller has a right. Of {@link Role#REGISTER}, {@link #mayChange} tells for which applications. */
    public boolean has(Role needed) {
        return switch (needed) {
            case ANYONE, READ -> true;
            case REGISTER -> role == Role.REGISTER || role == Role.OPERATE || role == Role.ADMIN;
            case OPERATE -> role == Role.OPERATE || role == Role.ADMIN;
            case EUREKA -> role == Role.EUREKA;
            case ADMIN -> role == Role.ADMIN;
            case PEER -> false;
        };
    }

    /** Whether this caller's role applies in a namespace. Every role may read there. */
    public boolean mayRead(Namespace namespace) {
        if (namespaces.isEmpty()) {
            return namespace.isPublic() || has(Role.OPERATE);
        }
        return namespaces.stream().anyMatch(pattern -> ApplicationPattern.matches(pattern, namespace.name()));
    }

    /** Whether this caller may read every namespace, whichever exist. */
    public boolean mayReadAll() {
        return namespaces.isEmpty() ? has(Role.OPERATE) : namespaces.contains("*");
    }

    /** Whether this caller may change the instances of an application. */
    public boolean mayChange(StoredName application) {
        if (!mayRead(application.namespace())) {
            return false;
        }
        String app = application.shown();
        if (role != Role.REGISTER) {
            return has(Role.REGISTER);
        }
        for (int i = 0; i < patterns.size(); i++) {
            if (ApplicationPattern.matches(patterns.get(i), app)) {
                return true;
            }
        }
        return false;
    }

    /** Explains why this login may not read a namespace; null if it may. */
    public @Nullable String refusalToRead(Namespace namespace) {
        return mayRead(namespace)
                ? null
                : "'" + name + "' has no rights in the namespace " + namespace + ", only in "
                        + (namespaces.isEmpty()
                                ? "public"
                                : Excerpt.of(String.join(",", namespaces), LONGEST_PATTERNS));
    }

    /** Explains why this caller may not change an application; null if it may. */
    public @Nullable String refusalToChange(StoredName application) {
        if (mayChange(application)) {
            return null;
        }
        if (!has(Role.REGISTER)) {
            return lacks(Role.REGISTER);
        }
        String outside = refusalToRead(application.namespace());
        return outside != null ? outside : "'" + name + "' may write " + patternText() + ", not " + application.shown();
    }

    /** Explains that this caller lacks a role. */
    public String lacks(Role needed) {
        return "this needs the role " + needed.name().toLowerCase(Locale.ROOT) + "; '" + name + "' has " + roleText();
    }

    /** The patterns for a message, shortened if necessary. */
    String patternText() {
        return Excerpt.of(String.join(",", patterns), LONGEST_PATTERNS);
    }

    /** The role with its namespaces, as it is written in front of the patterns. */
    String scopedRole() {
        return role.name().toLowerCase(Locale.ROOT) + (namespaces.isEmpty() ? "" : "@" + String.join(",", namespaces));
    }

    /** The role as it is written in the access file. */
    public String roleText() {
        String text = scopedRole();
        return patterns.isEmpty() ? text : text + "=" + String.join(",", patterns);
    }
}
