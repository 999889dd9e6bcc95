package io.rollcall.server.platform.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads variables that people set for a Eureka server, so that the container image can take its place. Only the image
 * turns this on. Every setting of Rollcall itself overrides these variables.
 */
final class EurekaVariables {
    static final String SWITCH = "ROLLCALL_EUREKA_VARIABLES";

    /** Keys by the canonical name of the variable. Spring also takes other letter cases and separators. */
    private static final Map<String, String> KEYS = Map.of(
            "SERVER_PORT", "port",
            "SERVER_SERVLET_CONTEXTPATH", "http.context-path",
            "EUREKA_SERVER_ENABLESELFPRESERVATION", "self-preservation.enabled",
            "EUREKA_CLIENT_SERVICEURL_DEFAULTZONE", "eureka-peers");

    private static final Pattern FOR_EUREKA =
            Pattern.compile("(?i)(eureka|server|spring[._]security)[._].*|spring[._]application[._]json");

    private EurekaVariables() {}

    /** Works like {@link EnvironmentVariables#read}. No warning has a secret. */
    static Map<String, RawValue> read(
            Map<String, String> environment, List<String> warnings, List<IgnoredVariable> ignored) {
        Map<String, RawValue> found = new LinkedHashMap<>();
        if (!"true".equals(environment.get(SWITCH))) {
            return found;
        }
        // Of two spellings the canonical one counts, as in Spring.
        List<String> variables = environment.keySet().stream()
                .filter(FOR_EUREKA.asMatchPredicate())
                .sorted(Comparator.comparing((String name) -> !KEYS.containsKey(name))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        List<String> links = new ArrayList<>();
        for (String variable : variables) {
            String text = environment.getOrDefault(variable, "");
            if (EnvironmentVariables.isServiceLink(variable, text)) {
                links.add(variable);
            } else if (!text.isBlank()) {
                take(variable, environment, found, warnings, ignored);
            }
        }
        EnvironmentVariables.warnOfServiceLinks(links, warnings);
        return found;
    }

    private static void take(
            String variable,
            Map<String, String> environment,
            Map<String, RawValue> found,
            List<String> warnings,
            List<IgnoredVariable> ignored) {
        RawValue given = RawValue.typed(environment.getOrDefault(variable, ""), "environment variable " + variable);
        String name = keyOf(variable);
        RawValue first = found.get(name);
        if (name.isEmpty()) {
            warnings.add("ignored: " + given.source() + "; " + advice(variable));
        } else if (first != null) {
            warnings.add("ignored: " + given.source() + "; the " + first.source() + " already sets " + name);
        } else {
            Key<?> key = KeyTable.CORE.get(name);
            ValueExpansion.error(key, given, environment)
                    .ifPresentOrElse(
                            error -> ignored.add(new IgnoredVariable(variable, key, error)),
                            () -> found.put(name, given));
        }
    }

    /** Returns the name of the key; empty if the variable sets none. */
    private static String keyOf(String variable) {
        String uniform = EurekaProperties.uniform(variable);
        return KEYS.entrySet().stream()
                .filter(each -> EurekaProperties.uniform(each.getKey()).equals(uniform))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    private static String advice(String variable) {
        String listed = "rollcall help settings lists the variables that a node reads";
        return EurekaProperties.uniform(variable).equals("springapplicationjson")
                ? listed
                : EurekaProperties.advice(variable).orElse(listed);
    }
}
