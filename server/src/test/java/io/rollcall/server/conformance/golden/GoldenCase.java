package io.rollcall.server.conformance.golden;

import io.rollcall.server.conformance.Request;
import java.util.ArrayList;
import java.util.List;

/**
 * A recorded exchange to replay.
 *
 * @param setup steps on an empty server before the request
 * @param extent how much of the body is compared
 */
record GoldenCase(String name, List<Step> setup, Extent extent) {

    enum Extent {
        /** The answer contains exactly the recorded instances. */
        ALL,
        /** A delta: the answer may contain further instances, and its hash code is that of the full list. */
        AT_LEAST,
        /** Only the field names of the first two levels are compared, because all values depend on the server. */
        FIELD_NAMES
    }

    sealed interface Step {
        /** The request of another recording. */
        record Recorded(String name) implements Step {}

        /** Registers the instances that a recorded answer contains. */
        record InstancesOf(String name) implements Step {}

        /** A request that was written for this test. */
        record Made(Request request) implements Step {}
    }

    GoldenCase {
        setup = List.copyOf(setup);
    }

    static GoldenCase golden(String name) {
        return new GoldenCase(name, List.of(), Extent.ALL);
    }

    GoldenCase after(String... recordings) {
        GoldenCase longer = this;
        for (String recording : recordings) {
            longer = longer.then(new Step.Recorded(recording));
        }
        return longer;
    }

    GoldenCase after(Request request) {
        return then(new Step.Made(request));
    }

    GoldenCase withInstancesOf(String recording) {
        return then(new Step.InstancesOf(recording));
    }

    GoldenCase withItsInstances() {
        return withInstancesOf(name);
    }

    GoldenCase comparing(Extent other) {
        return new GoldenCase(name, setup, other);
    }

    private GoldenCase then(Step step) {
        List<Step> longer = new ArrayList<>(setup);
        longer.add(step);
        return new GoldenCase(name, longer, extent);
    }

    @Override
    public String toString() {
        return name;
    }
}
