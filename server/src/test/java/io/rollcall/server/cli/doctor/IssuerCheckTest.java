package io.rollcall.server.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.issuers.TestIssuer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This is a system test, because the check's timeout runs in real time. */
@Tag("system")
class IssuerCheckTest {
    @Test
    void doctor_fetches_the_keys_of_each_issuer_and_saves_none(@TempDir Path folder) {
        try (TestIssuer up = new TestIssuer(InstantSource.system());
                TestIssuer down = new TestIssuer(InstantSource.system())) {
            down.fail();
            Config config = Features.config(Map.of(
                    "access.file",
                    "access",
                    "data-dir",
                    folder.toString(),
                    "issuers",
                    up.entry("up") + " grace=1h;" + down.entry("down")));
            List<Finding> found = new IssuerCheck(config).run();
            assertThat(found.get(0)).isEqualTo(Finding.ok("Issuer up has 1 signing key."));
            assertThat(found.get(1).isProblem()).isTrue();
            assertThat(found.get(1).what()).contains("issuer down", "responds with 503");
            assertThat(found).hasSize(3);
            assertThat(found.get(2).isProblem()).isFalse();
            assertThat(found.get(2).what()).startsWith("Issuer down has no grace");
            assertThat(folder).isEmptyDirectory();
        }
    }
}
