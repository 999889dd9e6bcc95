package io.rollcall.server.platform.access;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The name and the rights of a caller. A caller may have several grants. An action is allowed only if a single grant
 * permits all of it.
 *
 * @param grants exactly one after a login by password; none for an expired token; otherwise one or more
 * @param hasProof whether the caller has logged in with a token, a certificate or a sign-in
 * @param beforeExpiry null unless the caller has an expired token. It names the instances that the token keeps alive
 */
public record Identity(
        String name,
        List<RoleGrant> grants,
        boolean hasProof,
        @Nullable Identity beforeExpiry) {
    public static final String EXPIRED =
            "the token has expired; within grace, it only keeps a listed instance alive, unchanged";

    private static final int LONGEST_NAME = 128;

    private static final List<Role> WEAKEST_FIRST =
            List.of(Role.READ, Role.EUREKA, Role.REGISTER, Role.OPERATE, Role.ADMIN);

    public Identity {
        grants = List.copyOf(grants);
        if (grants.isEmpty() == (beforeExpiry == null)) {
            throw new IllegalArgumentException("an identity has grants unless it has expired");
        }
    }

    public Identity(String name, List<RoleGrant> grants, boolean hasProof) {
        this(name, grants, hasProof, null);
    }

    public Identity(String name, Role role, List<String> patterns) {
        this(name, List.of(new RoleGrant(role, patterns, List.of())), false);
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
        return new Identity(name, List.of(RoleGrant.parse(role)), false);
    }

    /**
     * Whether this caller has a right in a namespace. For {@link Role#REGISTER}, also check the application with
     * {@link #mayChange}.
     */
    public boolean has(Role needed, Namespace namespace) {
        for (int i = 0; i < grants.size(); i++) {
            if (grants.get(i).has(needed) && grants.get(i).mayRead(namespace)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether this caller has a right in at least one namespace. Do not use this to authorize an action in a particular
     * namespace.
     */
    public boolean hasSomewhere(Role needed) {
        for (int i = 0; i < grants.size(); i++) {
            if (grants.get(i).has(needed)) {
                return true;
            }
        }
        return false;
    }

    /** Whether this caller has the rights of an operator through a line that is not limited to certain namespaces. */
    public boolean operatesWholeNode() {
        return grants.stream()
                .anyMatch(grant -> grant.has(Role.OPERATE) && grant.namespaces().isEmpty());
    }

    /** Returns this caller without grants, so that each check fails unless it uses {@link #forKeepAlive}. */
    Identity expired() {
        return new Identity(name, List.of(), true, this);
    }

    public boolean hasExpired() {
        return beforeExpiry != null;
    }

    /** The rights for a request that only keeps a listed instance alive. */
    public Identity forKeepAlive() {
        return beforeExpiry == null ? this : beforeExpiry;
    }

    /** Whether this caller has all the rights that the other caller has. */
    public boolean covers(Identity other) {
        return other.hasExpired() ? forKeepAlive().covers(other.forKeepAlive()) : grants.containsAll(other.grants);
    }

    public boolean mayRead(Namespace namespace) {
        return has(Role.READ, namespace);
    }

    /** Whether this caller may read every namespace, whichever exist. */
    public boolean mayReadAll() {
        return grants.stream().anyMatch(RoleGrant::mayReadAll);
    }

    /** Whether this caller may change the instances of an application. */
    public boolean mayChange(StoredName application) {
        for (int i = 0; i < grants.size(); i++) {
            if (grants.get(i).mayChange(application)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the caller's strongest role in a namespace, with all application patterns that apply there. If the caller
     * has no role there, returns its strongest role in any namespace. For display only.
     */
    public RoleGrant strongestIn(Namespace namespace) {
        Comparator<RoleGrant> strength = Comparator.comparingInt(grant -> WEAKEST_FIRST.indexOf(grant.role()));
        List<RoleGrant> there =
                grants.stream().filter(grant -> grant.mayRead(namespace)).toList();
        RoleGrant strongest = Collections.max(there.isEmpty() ? grants : there, strength);
        if (there.size() < 2 || strongest.role() != Role.REGISTER) {
            return strongest;
        }
        List<String> patterns = there.stream()
                .flatMap(grant -> grant.patterns().stream())
                .distinct()
                .toList();
        return new RoleGrant(Role.REGISTER, patterns, List.of(namespace.name()));
    }

    /** Explains why this caller lacks a right in a namespace; null if it has the right. */
    public @Nullable String refusal(Role needed, Namespace namespace) {
        if (has(needed, namespace)) {
            return null;
        }
        if (hasExpired()) {
            return EXPIRED;
        }
        if (!hasSomewhere(needed) || mayRead(namespace)) {
            String where = hasSomewhere(needed) ? " in the namespace " + namespace : "";
            return "this needs the role " + needed.name().toLowerCase(Locale.ROOT) + where + "; '" + name + "' has "
                    + roleText();
        }
        String others = grants.stream()
                .flatMap(grant -> grant.namespaces().isEmpty() ? Stream.of("public") : grant.namespaces().stream())
                .distinct()
                .collect(Collectors.joining(","));
        return "'" + name + "' has no rights in the namespace " + namespace + ", only in "
                + Excerpt.of(others, RoleGrant.LONGEST_PATTERNS);
    }

    /** Explains why this caller may not change an application; null if it may. */
    public @Nullable String refusalToChange(StoredName application) {
        if (mayChange(application)) {
            return null;
        }
        Namespace namespace = application.namespace();
        String why = refusal(Role.REGISTER, namespace);
        return why != null
                ? why
                : "'" + name + "' may write " + strongestIn(namespace).patternText() + ", not " + application.shown();
    }

    /** The roles as they are written in the access file. */
    public String roleText() {
        return grants.stream().map(RoleGrant::roleText).collect(Collectors.joining(" and "));
    }
}
