package io.rollcall.server.diagnosis.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.feature.Finding;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EurekaRulesTest {
    private static List<Finding> ofNewLink(@Nullable String failure) {
        ClusterDocument.EurekaPeer server = new ClusterDocument.EurekaPeer(
                "http://old-1:8761/eureka/",
                "NEW",
                failure,
                null,
                0,
                new ClusterDocument.Comparison(null, 0, 0, 0, 0, failure),
                new ClusterDocument.Sent(0, 0, 0, Map.of(), Map.of(), Map.of(), Map.of()));
        return EurekaRules.of(
                "a",
                new ClusterDocument.Eureka(
                        List.of(server),
                        new ClusterDocument.Configuration("", List.of()),
                        new ClusterDocument.Received(0, 0, 0, 0, null),
                        0,
                        0));
    }

    @Test
    void a_server_that_was_never_readable_is_a_problem_before_the_first_batch() {
        assertThat(ofNewLink("cannot connect")).singleElement().satisfies(finding -> {
            assertThat(finding.result()).isEqualTo(Finding.Result.PROBLEM);
            assertThat(finding.toString()).contains("Eureka server http://old-1:8761/eureka/: cannot connect");
        });
    }

    @Test
    void a_server_that_was_not_asked_yet_is_no_problem() {
        assertThat(ofNewLink(null)).isEmpty();
    }
}
