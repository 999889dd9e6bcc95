package io.rollcall.server.platform.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.List;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** Explains errors in YAML files, with the line number. Pure functions. */
final class YamlErrors {
    private YamlErrors() {}

    /** Returns line and cause of an error, to end a sentence with. */
    static String explained(JsonProcessingException broken) {
        if (broken.getCause() instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
            Mark mark = marked.getProblemMark();
            String problem = String.valueOf(marked.getProblem());
            return " at line " + (mark.getLine() + 1) + ": "
                    + (problem.contains("TAB") ? "a tab, where YAML allows only spaces" : firstLine(problem));
        }
        String where = broken.getLocation() == null
                ? ""
                : " at line " + broken.getLocation().getLineNr();
        return where + ": " + firstLine(String.valueOf(broken.getOriginalMessage()));
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("broken");
    }

    /** Names the line of the first no-break space, or returns "". Text copied from web pages may contain them. */
    static String noBreakSpace(String text) {
        int at = text.indexOf('\u00A0');
        return at < 0
                ? ""
                : "; line " + text.substring(0, at + 1).lines().count() + " has a no-break space: type a blank there";
    }

    /** Returns the number of the line at which the second document begins. */
    static int secondDocument(String text) {
        List<String> lines = text.lines().toList();
        boolean begun = false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            boolean separates = line.matches("(---|\\.\\.\\.)(\\s.*)?");
            if (separates && begun) {
                return i + 1;
            }
            begun |= separates || !line.matches("\\s*(#.*)?|%.*");
        }
        return lines.size();
    }
}
