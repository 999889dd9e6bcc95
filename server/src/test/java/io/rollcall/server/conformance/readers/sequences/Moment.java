package io.rollcall.server.conformance.readers.sequences;

/** A time that the docs give only roughly: in the seconds {@code first} to {@code last}, or a little beside them. */
record Moment(long first, long last) {
    static final Moment NEVER = at(Integer.MAX_VALUE);
    static final Moment LONG_AGO = at(Integer.MIN_VALUE);

    /** Seconds that the timers of the nodes may differ from the docs. */
    private static final int MARGIN = 3;

    static Moment at(long second) {
        return new Moment(second, second);
    }

    Moment plus(long seconds) {
        return new Moment(first + seconds, last + seconds);
    }

    /** Returns a moment that may also be at that second, or in between. */
    Moment or(long second) {
        return new Moment(Math.min(first, second), Math.max(last, second));
    }

    Moment earlier(Moment other) {
        return new Moment(Math.min(first, other.first), Math.min(last, other.last));
    }

    Moment later(Moment other) {
        return new Moment(Math.max(first, other.first), Math.max(last, other.last));
    }

    boolean isAhead(long now) {
        return now < first - MARGIN;
    }

    boolean hasPassed(long now) {
        return now > last + MARGIN;
    }

    boolean isNear(long now) {
        return !isAhead(now) && !hasPassed(now);
    }
}
