package io.rollcall.server.platform.config.rules;

import io.rollcall.client.settings.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the setting {@code issuers}. No message quotes an unknown value, because it may be a secret. */
public final class IssuerSyntax {
    public static final String FORM = "NAME=URL audience=AUDIENCE, with the options name=, keys=, trusted-file=,"
            + " token-file=, grace=, sign-in=, secret-file= and scopes= after blanks, and semicolons between issuers";

    /** The number of issuers is limited, because each needs its own threads and keys. */
    private static final int MAX_ISSUERS = 32;

    private static final Duration MAX_DURATION = Duration.ofDays(7);
    private static final Pattern ENTRY = Pattern.compile("(?s)([\\w-]{1,64})\\s*(?:=|:(?!//))\\s*(.*)");
    private static final Pattern OPTION = Pattern.compile(
            "(?i)(url|audience|name|keys|trusted-file|token-file|grace|sign-in|secret-file|scopes)=(.*)");

    private IssuerSyntax() {}

    /** Throws {@link IllegalArgumentException} with the name or number of the wrong entry. */
    public static List<Issuer> parse(String text) {
        List<Issuer> issuers = new ArrayList<>();
        for (String entry : text.split(";", -1)) {
            if (entry.isBlank()) {
                continue;
            }
            Matcher parts = ENTRY.matcher(entry.strip());
            require(
                    parts.matches(),
                    "entry " + (issuers.size() + 1)
                            + " does not begin with a name of letters, digits, dashes and underscores, and =");
            try {
                Issuer issuer = issuer(parts.group(1), options(parts.group(2)));
                issuers.forEach(earlier -> requireDistinct(issuer, earlier));
                issuers.add(issuer);
            } catch (IllegalArgumentException wrong) {
                throw new IllegalArgumentException("issuer " + parts.group(1) + ": " + wrong.getMessage(), wrong);
            }
        }
        require(issuers.size() <= MAX_ISSUERS, "there are more than " + MAX_ISSUERS + " issuers");
        return List.copyOf(issuers);
    }

    private static void requireDistinct(Issuer issuer, Issuer earlier) {
        require(!issuer.name().equalsIgnoreCase(earlier.name()), "two issuers have this name");
        require(
                !issuer.keySource().equals(earlier.keySource())
                        || !issuer.audience().equals(earlier.audience()),
                "it would get no token, because it has the same URL, audience and keys as " + earlier.name());
        require(
                issuer.signIn().isEmpty() || earlier.signIn().isEmpty(),
                "only one issuer may have sign-in, and " + earlier.name() + " has it");
    }

    /**
     * Parses the options of one issuer. Commas separate words just as spaces do, so a plain word after {@code scopes=}
     * is read as a further scope.
     */
    private static Map<String, String> options(String text) {
        Map<String, String> options = new HashMap<>();
        String key = "";

        for (String word : text.split("[\\s,]+", -1)) {
            if (word.isEmpty()) {
                continue;
            }

            Matcher option = OPTION.matcher(word);
            String value = word;
            if (option.matches()) {
                key = option.group(1).toLowerCase(Locale.ROOT);
                value = option.group(2);
            } else if (!key.equals("scopes") || word.contains("=")) {
                require(word.matches("https?://.*"), unknown(word, key));
                key = "url";
            }
            require(!value.isEmpty(), key + " has no value");
            require(key.equals("scopes") || !options.containsKey(key), key + " is given twice");
            options.merge(key, value, (earlier, next) -> earlier + " " + next);
        }
        return options;
    }

    /** Names a key instead of a position, because the text may have been a mapping in a file. */
    private static String unknown(String word, String lastKey) {
        if (word.matches("[A-Za-z_-]{1,24}=[^=].*")) {
            return "it has the unknown option " + word.substring(0, word.indexOf('='));
        }
        return (lastKey.isEmpty() ? "its first word" : "the word after the value of " + lastKey)
                + " is neither an option nor a URL with https://";
    }

    private static Issuer issuer(String name, Map<String, String> options) {
        require(!name.matches("(?i)certificate|sha256|pbkdf2.*"), "this name has another meaning in the access file");
        String url = options.getOrDefault("url", "");
        require(!url.isEmpty(), "it has no URL");
        require(Issuer.secureUrl("its URL", url).getRawQuery() == null, "its URL must have no query");
        String audience = options.getOrDefault("audience", "");
        require(!audience.isEmpty(), "it has no audience, so tokens for other services would count");
        Optional<String> keys = Optional.ofNullable(options.get("keys"));
        return new Issuer(
                name,
                url,
                audience,
                options.getOrDefault("name", "sub"),
                keys.filter(value -> value.contains("://")).map(value -> Issuer.secureUrl("the URL of keys", value)),
                keys.filter(value -> !value.contains("://")).map(Path::of),
                file(options, "trusted-file"),
                file(options, "token-file"),
                duration("grace", options.getOrDefault("grace", "0s"), "0s"),
                signIn(options));
    }

    private static Optional<Issuer.SignIn> signIn(Map<String, String> options) {
        String life = options.get("sign-in");
        if (life == null) {
            require(
                    !options.containsKey("secret-file") && !options.containsKey("scopes"),
                    "secret-file and scopes have no effect without sign-in");
            return Optional.empty();
        }
        require(!options.containsKey("keys"), "sign-in needs discovery, which keys turns off");
        String scopes = "openid " + options.getOrDefault("scopes", "profile email");
        return Optional.of(new Issuer.SignIn(
                duration("sign-in", life, "1m"),
                file(options, "secret-file"),
                Arrays.stream(scopes.split(" ")).distinct().toList()));
    }

    private static Optional<Path> file(Map<String, String> options, String key) {
        return Optional.ofNullable(options.get(key)).map(Path::of);
    }

    private static Duration duration(String key, String text, String min) {
        try {
            return Durations.parse(text, Durations.parse(min), MAX_DURATION);
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(
                    key + " must be a duration from " + min + " to " + MAX_DURATION.toHours() + "h", wrong);
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
