package io.rollcall.server.cli.instances;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.platform.logging.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The values of the option {@code --metadata}. */
public final class MetadataOption {
    private static final Pattern FURTHER_PAIR = Pattern.compile(",[^,=]+=");

    private MetadataOption() {}

    /** Splits each entry at its first {@code =}. The last value of a key counts. */
    public static Map<String, String> parse(List<String> entries, Console console) {
        Map<String, String> metadata = new LinkedHashMap<>();
        for (String entry : entries) {
            int equals = entry.indexOf('=');
            if (equals < 1) {
                throw new CommandFailedException(
                        "--metadata: '" + Words.printable(entry) + "' is not of the form KEY=VALUE");
            }
            metadata.put(entry.substring(0, equals), entry.substring(equals + 1));
        }
        warnOfLists("--metadata", entries, console);
        return metadata;
    }

    /** Warns of each entry such as {@code a=1,b=2}. It is not split, because a value may contain commas. */
    public static void warnOfLists(String option, List<String> entries, Console console) {
        for (String entry : entries) {
            String[] pair = entry.split("=", 2);
            if (pair.length == 2 && FURTHER_PAIR.matcher(pair[1]).find()) {
                console.warn(option + " takes '" + pair[1] + "' as one value of " + pair[0]
                        + "; repeat the option for each entry");
            }
        }
    }
}
