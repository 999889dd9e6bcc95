package io.rollcall.server.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.config.Config;

/** Runs checks, and compares what they find. */
final class FindingsOf {
    private FindingsOf() {}

    /** @param settings each of the form {@code key=value} */
    static Config config(String... settings) {
        return Config.of(LocalNode.settings(settings));
    }

    static void assertProblem(Check check, String what, String change) {
        assertThat(check.run()).singleElement().satisfies(found -> {
            assertThat(found.result()).isEqualTo(Finding.Result.PROBLEM);
            assertThat(found.what()).contains(what);
            assertThat(found.change()).isEqualTo(change);
        });
    }

    static void assertNoProblem(Check check) {
        assertThat(check.run()).extracting(Finding::result).doesNotContain(Finding.Result.PROBLEM);
    }
}
