package io.rollcall.server.diagnosis.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.feature.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class EurekaRulesTest {
    private static List<Finding> findings(String comparison) {
        String eureka = "{'peers':[{'link':'UP','met':" + comparison + "}],'received':{}}";
        return EurekaRules.of("a", NodeReports.read(ClusterDocument.Eureka.class, eureka));
    }

    @Test
    void a_server_that_sends_no_renewals_gets_a_note() {
        assertThat(findings("{'read':9,'learned':9}")).isEmpty();
        assertThat(findings("{'read':9,'copied':7}")).singleElement().satisfies(finding -> {
            assertThat(finding.result()).isEqualTo(Finding.Result.NOTE);
            assertThat(finding.what()).startsWith("Node a gets no renewals for 7 of the instances");
        });
    }
}
