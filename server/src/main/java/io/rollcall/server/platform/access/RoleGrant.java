package io.rollcall.server.platform.access;

import io.rollcall.client.settings.ApplicationPattern;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The rights that one line of the access file gives.
 *
 * @param patterns the applications that the role {@link Role#REGISTER} may change, as {@link ApplicationPattern}s;
 *     empty for other roles
 * @param namespaces lower-case patterns of the namespaces in which the role applies. If the list is empty,
 *     {@code operate} and {@code admin} apply everywhere, and the other roles apply only in {@code public}
 */
public record RoleGrant(Role role, List<String> patterns, List<String> namespaces) {
    private static final String ROLES = "read, register=PATTERNS, operate, eureka and admin";

    /** Limits the patterns in an error message, so that the application's name at its end is not cut off. */
    static final int LONGEST_PATTERNS = 100;

    public RoleGrant {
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

    /**
     * Parses a role as it is written in the access file, for example {@code register=ORDERS*,CART} or
     * {@code register@dev,test=ORDERS*}.
     *
     * @throws IllegalArgumentException if the role is invalid; the message names the valid forms
     */
    static RoleGrant parse(String role) {
        // Only an at sign before the equals sign starts the namespaces, because an application's name may contain one
        // too.
        int equals = role.contains("=") ? role.indexOf('=') : role.length();
        int at = role.substring(0, equals).indexOf('@');
        return at < 0
                ? parseRole(role)
                : parseRole(role.substring(0, at) + role.substring(equals)).in(role.substring(at + 1, equals));
    }

    /**
     * Returns this grant, limited to namespaces.
     *
     * @param list names with commas between, in which a star stands for any characters
     * @throws IllegalArgumentException if a name is not allowed, or the role cannot be limited
     */
    private RoleGrant in(String list) {
        List<String> names = Stream.of(list.toLowerCase(Locale.ROOT).split(",", -1))
                .map(String::strip)
                .toList();
        if (!names.stream().allMatch(each -> Namespace.isName(each.replace('*', '-')))) {
            throw new IllegalArgumentException("'" + Excerpt.of(list) + "' is not a list of namespaces; write their"
                    + " names with commas between, and * for any part of one: read@dev,team-* or register@dev=ORDERS");
        }
        return new RoleGrant(role, patterns, names);
    }

    private static RoleGrant parseRole(String role) {
        String lower = role.toLowerCase(Locale.ROOT);
        if (List.of("read", "operate", "eureka", "admin").contains(lower)) {
            return new RoleGrant(Role.valueOf(lower.toUpperCase(Locale.ROOT)), List.of(), List.of());
        }
        if (!lower.startsWith("register")) {
            throw new IllegalArgumentException("'" + Excerpt.of(role) + "' is no role; the roles are " + ROLES);
        }
        return new RoleGrant(Role.REGISTER, patterns(role.substring("register".length())), List.of());
    }

    private static List<String> patterns(String text) {
        try {
            List<String> patterns = text.startsWith("=") ? ApplicationPattern.list(text.substring(1)) : List.of();
            if (!patterns.isEmpty()) {
                return patterns;
            }
        } catch (IllegalArgumentException wrong) {
            // Fall through to the exception below, which explains the syntax.
        }
        throw new IllegalArgumentException("the role register needs names of applications, * for any part of one, with"
                + " commas between: register=ORDERS*,CART or register=*");
    }

    /**
     * Whether the role includes a right. For {@link Role#REGISTER}, also check the application with {@link #mayChange}.
     */
    boolean has(Role needed) {
        return switch (needed) {
            case ANYONE, READ -> true;
            case REGISTER -> role == Role.REGISTER || role == Role.OPERATE || role == Role.ADMIN;
            case OPERATE -> role == Role.OPERATE || role == Role.ADMIN;
            case EUREKA -> role == Role.EUREKA;
            case ADMIN -> role == Role.ADMIN;
            case PEER -> false;
        };
    }

    /** Whether this grant applies in a namespace. That is enough for reading, because every role may read. */
    boolean mayRead(Namespace namespace) {
        if (namespaces.isEmpty()) {
            return namespace.isPublic() || has(Role.OPERATE);
        }
        return namespaces.stream().anyMatch(pattern -> ApplicationPattern.matches(pattern, namespace.name()));
    }

    /** Whether the holder may read all namespaces, including future ones. */
    boolean mayReadAll() {
        return namespaces.isEmpty() ? has(Role.OPERATE) : namespaces.contains("*");
    }

    /** Whether the holder may change the instances of an application. */
    boolean mayChange(StoredName application) {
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

    /** The patterns for a message, shortened if necessary. */
    String patternText() {
        return Excerpt.of(String.join(",", patterns), LONGEST_PATTERNS);
    }

    /** The role with its namespaces, as it is written in front of the patterns. */
    String scopedRole() {
        return role.name().toLowerCase(Locale.ROOT) + (namespaces.isEmpty() ? "" : "@" + String.join(",", namespaces));
    }

    /** The role as it is written in the access file. */
    String roleText() {
        String text = scopedRole();
        return patterns.isEmpty() ? text : text + "=" + String.join(",", patterns);
    }
}
