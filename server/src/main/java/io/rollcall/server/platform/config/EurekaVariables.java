package io.rollcall.server.platform.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    static Map<String, RawValue> read(Map<String, String> environment, List<String> warnings) {
        Map<String, RawValue> found = new LinkedHashMap<>();
        if (!isOn(environment)) {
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
                take(variable, text, found, warnings);
            }
        }
        EnvironmentVariables.warnOfServiceLinks(links, warnings);
        return found;
    }

    private static void take(String variable, String text, Map<String, RawValue> found, List<String> warnings) {
        RawValue given = RawValue.typed(text, "environment variable " + variable);
        String name = keyOf(variable);
        RawValue first = found.get(name);
        if (name.isEmpty()) {
            warnings.add("ignored: " + given.source() + "; " + advice(variable));
        } else if (first != null) {
            warnings.add("ignored: " + given.source() + "; the " + first.source() + " already sets " + name);
        } else {
            found.put(name, given);
        }
    }

    /** Returns the first variable that makes a Eureka server ask for a login. */
    static Optional<String> forLogin(Map<String, String> environment) {
        return environment.entrySet().stream()
                .filter(each -> isOn(environment) && asksForLogin(each.getKey(), each.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst();
    }

    private static boolean asksForLogin(String variable, String text) {
        String name = EurekaProperties.uniform(variable);
        return name.equals("springapplicationjson")
                ? EurekaProperties.uniform(text).contains("security")
                : !text.isBlank() && name.matches("(spring)?securityuser(name|password)");
    }

    private static boolean isOn(Map<String, String> environment) {
        return "true".equals(environment.get(SWITCH));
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
