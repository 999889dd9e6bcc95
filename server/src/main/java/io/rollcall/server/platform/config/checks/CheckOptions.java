package io.rollcall.server.platform.config.checks;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.config.checks.CheckSpec.Thresholds;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Settings of a check as text, by name, such as {@code port} or {@code header.X-Probe}.
 *
 * @param prefix what precedes the names in messages
 */
record CheckOptions(String prefix, Map<String, String> values) {
    static final String HEADER = "header.";
    private static final List<String> NAMES =
            List.of("port", "path", "codes", "interval", "timeout", "healthy-after", "unhealthy-after");

    CheckSpec over(CheckSpec base) {
        HttpCheckRequest request = base.request();
        Thresholds thresholds = base.thresholds();
        CheckSpec changed = new CheckSpec(
                base.kind(),
                read("port", base.port(), text -> OptionalInt.of(number(text, 65_535))),
                new HttpCheckRequest(
                        read("path", request.path(), HttpCheckRequest::requirePath),
                        headers(request.headers()),
                        read("codes", request.codes(), ExpectedCodes::parse)),
                timing(base.timing()),
                new Thresholds(
                        read("healthy-after", thresholds.healthyAfter(), text -> number(text, Thresholds.MAX)),
                        read("unhealthy-after", thresholds.unhealthyAfter(), text -> number(text, Thresholds.MAX))));
        values.keySet().forEach(name -> requireFitting(name, base.kind()));
        return changed;
    }

    private <T> T read(String name, T usual, Function<String, T> parser) {
        String value = values.get(name);
        if (value == null) {
            return usual;
        }
        try {
            return parser.apply(value);
        } catch (IllegalArgumentException wrong) {
            // The value of a header may be a secret.
            String given = name.startsWith(HEADER) ? "" : "'" + Excerpt.of(value) + "' ";
            throw new IllegalArgumentException(shown(name) + " " + given + wrong.getMessage(), wrong);
        }
    }

    /** In a rule, the name of a header is a part of the value. */
    private String shown(String name) {
        return prefix.isEmpty() && name.startsWith(HEADER) ? "header" : Excerpt.of(prefix + name, 80);
    }

    private static int number(String text, int most) {
        int number = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        if (number < 1 || number > most) {
            throw new IllegalArgumentException("is not a number from 1 to " + most);
        }
        return number;
    }

    private CheckTiming timing(CheckTiming usual) {
        Duration interval = read(
                "interval",
                usual.interval(),
                text -> CheckTiming.parse(text, Duration.ofSeconds(1), Duration.ofHours(1)));
        // The default timeout is shortened for a short interval, so that the author does not have to set both.
        Duration timeout = read(
                "timeout",
                Collections.min(List.of(interval, usual.timeout())),
                text -> CheckTiming.parse(text, Duration.ofMillis(50), Duration.ofSeconds(30)));
        return new CheckTiming(interval, timeout);
    }

    private Map<String, String> headers(Map<String, String> inherited) {
        Map<String, String> headers = new LinkedHashMap<>(inherited);
        Set<String> given = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (String key : values.keySet()) {
            if (key.startsWith(HEADER)) {
                String name = key.substring(HEADER.length());
                headers.keySet().removeIf(name::equalsIgnoreCase);
                headers.put(name, read(key, "", value -> {
                    HttpCheckRequest.requireHeader(name, value);
                    if (!given.add(name)) {
                        throw new IllegalArgumentException("is given twice");
                    }
                    if (headers.size() == HttpCheckRequest.MAX_HEADERS) {
                        throw new IllegalArgumentException(
                                "is one header too many; at most " + HttpCheckRequest.MAX_HEADERS);
                    }
                    return value;
                }));
            }
        }
        return headers;
    }

    private void requireFitting(String name, CheckSpec.Kind kind) {
        boolean isForHttp = name.startsWith(HEADER) || name.equals("path") || name.equals("codes");
        if (isForHttp && kind == CheckSpec.Kind.TCP) {
            throw new IllegalArgumentException(shown(name) + " is for http and https, and the check is tcp");
        }
        if (!isForHttp && !NAMES.contains(name)) {
            throw new IllegalArgumentException(shown(name) + " '" + Excerpt.of(String.valueOf(values.get(name)))
                    + "' is none of " + String.join(", ", NAMES) + " and header");
        }
    }
}
