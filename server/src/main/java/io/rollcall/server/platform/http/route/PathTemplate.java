package io.rollcall.server.platform.http.route;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses the path templates of JAX-RS with three forms of variables: {@code {name}} is one segment, {@code
 * {name:a|b/c}} stands for each of these words, and {@code {name:.*}} at the end for any rest of the path.
 */
final class PathTemplate {
    /** A segment that can have any value. */
    static final String PARAMETER = "{}";

    /** Any number of further segments. */
    static final String REST = "{*}";

    static final int ABSENT = -1;

    private static final Pattern VARIABLE = Pattern.compile("\\{ *(\\w+) *(?:: *([^{}]*))?}");
    private static final Pattern WORDS = Pattern.compile("[\\w./-]+(\\|[\\w./-]+)*");

    private PathTemplate() {}

    /** The segments of each path that a template stands for. */
    static List<List<String>> paths(String template) {
        Matcher variable = VARIABLE.matcher(template);
        while (variable.find()) {
            String words = variable.group(2);
            if (words != null && WORDS.matcher(words).matches()) {
                String before = template.substring(0, variable.start());
                String behind = template.substring(variable.end());
                return Stream.of(words.split("\\|", -1))
                        .flatMap(word -> paths(before + word + behind).stream())
                        .toList();
            }
        }
        return List.of(Stream.of(template.split("/", -1))
                .filter(segment -> !segment.isEmpty())
                .map(segment -> segment(segment, template))
                .toList());
    }

    /** How many segments follow the variable {@code {app}}; {@link #ABSENT} if there is none. */
    static int segmentsAfterApp(String template) {
        int app = template.indexOf("{app}");
        return app < 0 ? ABSENT : template.substring(app).replaceFirst("/$", "").split("/", -1).length - 1;
    }

    /** The segment of a path that {@code following} others follow. A slash at the end of the path is ignored. */
    static String segmentFromEnd(byte[] path, int start, int end, int following) {
        int stop = path[end - 1] == '/' ? end - 1 : end;
        for (int i = 0; i < following; i++) {
            stop = slashBefore(path, start, stop);
        }
        int slash = slashBefore(path, start, stop);
        return new String(path, slash + 1, stop - slash - 1, StandardCharsets.ISO_8859_1);
    }

    private static int slashBefore(byte[] path, int start, int end) {
        int at = end - 1;
        while (at > start && path[at] != '/') {
            at--;
        }
        return at;
    }

    private static String segment(String segment, String template) {
        Matcher variable = VARIABLE.matcher(segment);
        if (variable.matches() && variable.group(2) == null) {
            return PARAMETER;
        }
        if (variable.matches() && variable.group(2).equals(".*") && template.endsWith(segment)) {
            return REST;
        }
        if (segment.contains("{")) {
            throw new IllegalArgumentException("the path " + template + " has an unsupported variable: " + segment);
        }
        return segment;
    }

    /** The template for people, without the values that variables can have. */
    static String label(String template) {
        return VARIABLE.matcher(template).replaceAll("{$1}");
    }
}
