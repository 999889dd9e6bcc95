package io.rollcall.server.conformance.readers;

/** What every reader can rely on. {@link Truth} has the times and the exceptions. */
enum ListRule {
    LIVING_STAY(
            1, "a reader never gets a list that lacks an instance which was listed before the fault and still renews"),
    TRUE_LIST_SOON(2, "soon after a fault or a change, each reader has exactly the true list"),
    DRAINED_AND_DEAD_GO(
            3, "a node never serves a drained instance as UP, and a dead one stays no longer than documented"),
    HALF_GET_CALLS(4, "no list skips more living instances than it offers"),
    OPERATORS_AGREE(5, "each node of a settled cluster tells operators which instances live, and which are held"),
    SKIPPED_GET_NO_CALLS(6, "a dead instance is skipped within the documented time, and stays skipped until it renews"),
    SILENT_STAY(7, "a silent instance keeps its listing during its lease or hold, and its calls until a rule skips it"),
    FEW_CONNECTS(8, "a node connects only within health.allow, and to a watched instance only as a witness");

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
