package io.rollcall.server.feature;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a check has found.
 *
 * @param what one sentence
 * @param change the line of the configuration to write, or the command to run; empty if there is nothing to do
 */
public record Finding(Result result, String what, String change) {
    /** What to do may be two commands of a shell. */
    private static final Pattern CAUSE_AND_CHANGE = Pattern.compile("(?s)(.*); (?!chmod )(.*)");

    /** Whether the user must do something. */
    public enum Result {
        OK,
        /** Something that may be intended, or could not be checked now. */
        NOTE,
        PROBLEM
    }

    public boolean isProblem() {
        return result == Result.PROBLEM;
    }

    public static Finding ok(String what) {
        return new Finding(Result.OK, what, "");
    }

    public static Finding note(String what) {
        return new Finding(Result.NOTE, what, "");
    }

    public static Finding note(String what, String change) {
        return new Finding(Result.NOTE, what, change);
    }

    public static Finding problem(String what, String change) {
        return new Finding(Result.PROBLEM, what, change);
    }

    /** Splits a message of the form {@code cause; what to do}. */
    public static Finding problem(String message) {
        Matcher parts = CAUSE_AND_CHANGE.matcher(message);
        return parts.matches()
                ? problem(parts.group(1), parts.group(2))
                : problem(message, "correct the value or file that the line above names");
    }
}
