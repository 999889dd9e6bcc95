package io.rollcall.benchmarks.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.load.LoadRequest;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class WorkloadTest {
    private final Fleet fleet = new Fleet(1, 2);

    private static String text(LoadRequest request) {
        return new String(request.bytes(), StandardCharsets.UTF_8);
    }

    @Test
    void registrations_differ_only_in_their_increasing_timestamp() {
        Supplier<LoadRequest> requests = Workload.persistent(fleet.all(), Fleet.DIRTY);

        String first = text(requests.get());
        String second = text(requests.get());
        String third = text(requests.get());

        assertThat(first).contains("?ephemeral=false", "\"" + (Fleet.DIRTY + 1) + "\"");
        assertThat(second).isNotEqualTo(first);
        assertThat(third).isEqualTo(first.replace("" + (Fleet.DIRTY + 1), "" + (Fleet.DIRTY + 3)));
    }

    @Test
    void etcd_gets_the_same_document_over_grpc_and_the_gateway() {
        String document = new String(Workload.value(fleet.instance(0)), StandardCharsets.UTF_8);

        String call = text(Workload.calls(fleet).get());
        String gateway = text(Workload.gateway(fleet).get());

        assertThat(call).contains(document);
        String base64 = gateway.substring(gateway.indexOf("\"value\":\"") + 9, gateway.lastIndexOf('"'));
        assertThat(new String(java.util.Base64.getDecoder().decode(base64), StandardCharsets.UTF_8))
                .isEqualTo(document);
    }
}
