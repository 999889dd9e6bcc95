package io.rollcall.server.registry.health;

public record CheckResult(Kind kind, String words) {

    public enum Kind {
        GOOD,
        BAD,
        /** This node could not run the check, or was paused during it. Says nothing about the target. */
        UNTRIED
    }

    public static CheckResult good(String words) {
        return new CheckResult(Kind.GOOD, words);
    }

    public static CheckResult bad(String words) {
        return new CheckResult(Kind.BAD, words);
    }

    public static CheckResult untried(String words) {
        return new CheckResult(Kind.UNTRIED, words);
    }
}
