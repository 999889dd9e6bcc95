package io.rollcall.server.platform.access.proof;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The claims that a token, a certificate or a sign-in makes about its owner.
 *
 * @param source the name of an issuer, or {@link #CERTIFICATE}
 * @param name the owner's name. If it is empty, the first claim value that matches a line of the access file is used
 * @param claims the values of each claim. The key of a nested claim is its dotted path
 */
public record Proof(String source, String name, Map<String, List<String>> claims, Instant end) {
    public static final String CERTIFICATE = "certificate";

    public static final List<String> CERTIFICATE_CLAIMS = List.of("uri", "dns", "cn");

    /** Microsoft Entra sends this claim instead of the groups if a person has too many groups. */
    public static final String GROUPS_LEFT_OUT = "_claim_names.groups";

    static final int LONGEST_CLAIM = 255;

    /** The heap of a string and a reference to it, without the characters. */
    private static final int TEXT_BYTES = 56;

    public Proof {
        claims = claims.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, claim -> List.copyOf(claim.getValue())));
    }

    /**
     * Creates a proof from the verified claims of an issuer. An unverified {@code email} is left out.
     *
     * @param nameClaim the claim that names the owner; if the JSON lacks it, {@code sub} is used
     * @param json parsed JSON: maps, lists, strings, numbers and booleans
     */
    public static Proof ofJson(String source, String nameClaim, Map<String, ?> json, Instant end) {
        Map<String, List<String>> claims = new HashMap<>();
        flatten("", json, claims);
        if (claims.getOrDefault("email_verified", List.of()).stream().anyMatch("false"::equalsIgnoreCase)) {
            claims.remove("email");
        }
        String name = Stream.of(nameClaim, "sub")
                .flatMap(claim -> claims.getOrDefault(claim, List.of()).stream())
                .filter(value -> !value.isBlank())
                .findFirst()
                .orElse("");
        return new Proof(source, name, claims, end);
    }

    /**
     * Adds the JSON fields to {@code claims}, nested ones under their dotted paths. Nested fields are added last, so a
     * field named {@code a.b} takes precedence over the path {@code a.b}.
     */
    private static void flatten(String prefix, Map<?, ?> json, Map<String, List<String>> claims) {
        if (prefix.length() > LONGEST_CLAIM) {
            return;
        }
        json.forEach((name, value) -> claims.putIfAbsent(prefix + name, texts(value)));
        json.forEach((name, value) -> {
            if (value instanceof Map<?, ?> nested) {
                flatten(prefix + name + ".", nested, claims);
            }
        });
    }

    private static List<String> texts(@Nullable Object value) {
        Stream<?> elements = value instanceof List<?> list ? list.stream() : Stream.ofNullable(value);
        return elements.filter(each -> each instanceof String || each instanceof Number || each instanceof Boolean)
                .map(Object::toString)
                .toList();
    }

    public List<String> values(String claim) {
        return claims.getOrDefault(claim, List.of());
    }

    /** Returns a copy with only the claim values that {@code isKept} accepts. It gets the claim's name and a value. */
    public Proof only(BiPredicate<String, String> isKept) {
        Map<String, List<String>> kept = new HashMap<>();
        claims.forEach((claim, values) -> kept.put(
                claim,
                values.stream()
                        .filter(value -> isKept.test(claim, value))
                        .distinct()
                        .toList()));
        kept.values().removeIf(List::isEmpty);
        return new Proof(source, name, kept, end);
    }

    /** The approximate heap of the name and the claims. */
    public int heapBytes() {
        return Stream.of(
                        Stream.of(name),
                        claims.keySet().stream(),
                        claims.values().stream().flatMap(List::stream))
                .flatMap(texts -> texts)
                .mapToInt(text -> TEXT_BYTES + 2 * text.length())
                .sum();
    }
}
