package io.rollcall.server.conformance.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.conformance.RawHttp;
import io.rollcall.server.conformance.Registrations;
import io.rollcall.server.conformance.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A recorded exchange to replay.
 *
 * @param setup steps on an empty server before the request
 * @param extent how much of the body is compared
 */
record GoldenCase(String name, List<Consumer<RawHttp>> setup, Extent extent) {

    enum Extent {
        /** The answer contains exactly the recorded instances. */
        ALL,
        /** A delta: the answer may contain further instances, and its hash code is that of the full list. */
        AT_LEAST,
        /** Only the field names of the first two levels are compared, because all values depend on the server. */
        FIELD_NAMES
    }

    GoldenCase {
        setup = List.copyOf(setup);
    }

    static GoldenCase golden(String name) {
        return new GoldenCase(name, List.of(), Extent.ALL);
    }

    /** Adds the requests of other recordings to the set-up. */
    GoldenCase after(String... recordings) {
        return then(http -> Stream.of(recordings)
                .map(Recording::load)
                .forEach(other -> assertThat(other.replay(http).status())
                        .as("setting up by %s", other.name())
                        .isEqualTo(other.reply().status())));
    }

    GoldenCase after(Request request) {
        return then(http -> assertThat(http.send(request).status())
                .as("setting up: %s", request)
                .isBetween(200, 204));
    }

    /** Registers the instances that a recorded answer contains. */
    GoldenCase withInstancesOf(String recording) {
        return then(http -> new Registrations(http)
                .bringAbout(Recording.load(recording).tree().instances()));
    }

    GoldenCase withItsInstances() {
        return withInstancesOf(name);
    }

    GoldenCase comparing(Extent other) {
        return new GoldenCase(name, setup, other);
    }

    private GoldenCase then(Consumer<RawHttp> step) {
        List<Consumer<RawHttp>> longer = new ArrayList<>(setup);
        longer.add(step);
        return new GoldenCase(name, longer, extent);
    }

    @Override
    public String toString() {
        return name;
    }
}
