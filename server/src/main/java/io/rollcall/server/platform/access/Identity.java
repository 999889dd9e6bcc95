package io.rollcall.server.platform.access;

import io.rollcall.client.settings.ApplicationPattern;
import io.rollcall.client.wire.Excerpt;
import java.util.List;
import java.util.Locale;

/**
 * Who a caller is, and what it may do.
 *
 * @param patterns the applications that a {@link Role#REGISTER} may change, see {@link ApplicationPattern}; else empty
 */
public record Identity(String name, Role role, List<String> patterns) {
    private static final String ROLES = "read, register=PATTERNS, operate, eureka and admin";
    private static final int LONGEST_NAME = 128;

    public Identity {
        patterns = List.copyOf(patterns);
        if (patterns.isEmpty() == (role == Role.REGISTER)) {
            throw new IllegalArgumentException("the role register has patterns, and no other");
        }
    }

    /**
     * Parses a name and a role as they are written in the access file, for example {@code register=ORDERS*,CART}.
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
        String lower = role.toLowerCase(Locale.ROOT);
        return switch (lower) {
            case "read" -> new Identity(name, Role.READ, List.of());
            case "operate" -> new Identity(name, Role.OPERATE, List.of());
            case "eureka" -> new Identity(name, Role.EUREKA, List.of());
            case "admin" -> new Identity(name, Role.ADMIN, List.of());
            default -> {
                if (!lower.startsWith("register")) {
                    throw new IllegalArgumentException("'" + Excerpt.of(role) + "' is no role; the roles are " + ROLES);
                }
                yield new Identity(name, Role.REGISTER, patterns(role.substring("register".length())));
            }
        };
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

    /** Whether this caller may change the instances of an application, whose name is given in upper case. */
    public boolean mayChange(String app) {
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

    /** The role as it is written in the access file. */
    public String roleText() {
        String text = role.name().toLowerCase(Locale.ROOT);
        return patterns.isEmpty() ? text : text + "=" + String.join(",", patterns);
    }
}
