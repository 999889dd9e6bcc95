package io.rollcall.server.diagnosis.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.feature.Finding;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConfigClientRulesTest {
    private static List<Finding> findings(String clients) {
        return NodeReports.of("{'ready':true,'configClients':[" + clients + "]}", "{}")
                .findings();
    }

    @Test
    void each_kind_of_client_gets_a_note_with_its_setting() {
        List<Finding> found =
                findings("{'address':'10.0.0.1','dubbo':true},{'address':'10.0.0.2','dataId':'orders.yaml'}");

        assertThat(found).map(Finding::result).containsExactly(Finding.Result.NOTE, Finding.Result.NOTE);
        assertThat(found.get(0).what()).contains("node a").endsWith(": 10.0.0.2 (data id 'orders.yaml').");
        assertThat(found.get(0).change()).contains("spring.cloud.nacos.config.server-addr");
        assertThat(found.get(1).what()).endsWith(": 10.0.0.1 (Dubbo).");
        assertThat(found.get(1).change()).contains("dubbo.registry.use-as-config-center=false", "provided-by");
    }

    @Test
    void a_note_names_ten_clients_and_counts_the_others() {
        String clients = IntStream.range(10, 22)
                .mapToObj(host -> "{'address':'10.0.0." + host + "','dubbo':true}")
                .collect(Collectors.joining(","));

        assertThat(findings(clients).get(0).what()).endsWith("10.0.0.19 (Dubbo), and 2 more in GET /api/v1/cluster.");
    }
}
