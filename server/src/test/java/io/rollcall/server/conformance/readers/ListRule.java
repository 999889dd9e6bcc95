package io.rollcall.server.conformance.readers;

/** What every reader can rely on. {@link Truth} has the times and the exceptions. */
enum ListRule {
    LIVING_STAY(
            1, "a reader never gets a list that lacks an instance which was listed before the fault and still renews"),
    TRUE_LIST_SOON(2, "soon after a fault or a change, each reader has exactly the true list"),
    DRAINED_AND_DEAD_GO(
            3, "a node never serves a drained instance as UP, and a dead one stays no longer than documented"),
    HALF_GET_CALLS(4, "no list skips more than half of the instances"),
    OPERATORS_AGREE(5, "each node of a settled cluster tells operators which instances live, and which are held");

    private final int number;
    private final String text;

    ListRule(int number, String text) {
        this.number = number;
        this.text = text;
    }

    AssertionError broken(String how) {
        return new AssertionError("rule " + number + " (" + text + "):\n" + how);
    }
}
