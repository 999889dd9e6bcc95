package io.rollcall.server.platform.access;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.access.proof.ProofStanding;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The lines with a condition in one version of the access file. They decide the rights of callers with a token, a
 * certificate or a sign-in. Immutable.
 */
final class ProofRules {
    /** Longer names of callers are truncated, because each event in the history stores the name of its author. */
    static final int LONGEST_NAME = 200;

    private final List<AccessFile.Rule> rules;

    ProofRules(AccessFile file) {
        rules = file.rules();
    }

    private List<AccessFile.Rule> of(String source) {
        return rules.stream()
                .filter(rule -> rule.condition().source().equals(source))
                .toList();
    }

    /** Returns the names of the claims that the access file tests for the given source. */
    List<String> claims(String source) {
        return of(source).stream()
                .map(rule -> rule.condition().claim())
                .distinct()
                .toList();
    }

    /** Returns the proof with only the claim values that the caller needs to keep all its grants. */
    Proof matching(Proof proof) {
        Set<Map.Entry<String, String>> needed = new HashSet<>();
        for (AccessFile.Rule rule : of(proof.source())) {
            Set<RoleGrant> grants = new HashSet<>();
            for (String value : proof.values(rule.condition().claim())) {
                if (grants.addAll(rule.grants(value))) {
                    needed.add(Map.entry(rule.condition().claim(), value));
                }
            }
        }
        return proof.only((claim, value) -> needed.contains(Map.entry(claim, value)));
    }

    /** The owner of a proof with the grants of all matching lines; empty if none matches. */
    Optional<Identity> identity(Proof proof, ProofStanding.Valid standing) {
        Set<RoleGrant> grants = new LinkedHashSet<>();
        String name = proof.name();
        for (AccessFile.Rule rule : of(proof.source())) {
            for (String value : proof.values(rule.condition().claim())) {
                List<RoleGrant> given = rule.grants(value);
                if (!given.isEmpty()) {
                    grants.addAll(given);
                    name = name.isEmpty() ? value : name;
                }
            }
        }
        if (standing == ProofStanding.Valid.IN_GRACE) {
            grants.removeIf(grant -> grant.role() != Role.READ && grant.role() != Role.REGISTER);
        } else if (standing == ProofStanding.Valid.KEEP_ALIVE) {
            grants.removeIf(grant -> grant.role() != Role.REGISTER);
        }
        if (grants.isEmpty()) {
            return Optional.empty();
        }
        Identity identity = new Identity(shown(proof, name), List.copyOf(grants), true);
        return Optional.of(standing == ProofStanding.Valid.KEEP_ALIVE ? identity.expired() : identity);
    }

    /**
     * Explains why {@link #identity} found no rights. The message names the caller's claim values, but does not reveal
     * the values that the access file expects.
     */
    Authentication.RefusedProof refusal(Proof proof, ProofStanding.Valid standing) {
        if (standing == ProofStanding.Valid.IN_GRACE) {
            return Authentication.RefusedProof.invalid(
                    "the token has expired, and grace applies only to the roles read and register");
        }
        if (standing == ProofStanding.Valid.KEEP_ALIVE) {
            return Authentication.RefusedProof.invalid(
                    "the token has expired, and grace applies only to the role register while the issuer serves its keys");
        }
        List<String> claims =
                proof.source().equals(Proof.CERTIFICATE) ? Proof.CERTIFICATE_CLAIMS : claims(proof.source());
        String name = shown(
                proof,
                proof.name().isEmpty()
                        ? claims.stream()
                                .flatMap(claim -> proof.values(claim).stream())
                                .findFirst()
                                .orElse("")
                        : proof.name());
        String seen = claims.stream()
                .map(claim -> proof.values(claim).isEmpty()
                        ? "no " + claim
                        : claim + "=" + Excerpt.of(String.join(",", proof.values(claim)), LONGEST_NAME))
                .collect(Collectors.joining("; "));
        if (!proof.values(Proof.GROUPS_LEFT_OUT).isEmpty()) {
            seen = "too many groups; use app roles";
        }
        return new Authentication.RefusedProof(
                Authentication.RefusedProof.Kind.NO_LINE,
                name,
                "no line of the access file matches '" + name + "'" + (seen.isEmpty() ? "" : ", who has " + seen));
    }

    /** Returns {@code SOURCE:NAME}. Users with a password have no colon in their names, so the two cannot collide. */
    private static String shown(Proof proof, String name) {
        return Excerpt.of(proof.source() + ":" + name, LONGEST_NAME);
    }
}
