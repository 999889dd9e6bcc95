package io.rollcall.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.benchmarks.Fleet;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class LoadRequestTest {
    /** Otherwise the server only renews a lease, and the cost of a change looks like none. */
    @Test
    void each_endless_change_differs_from_the_last_one_of_the_same_instance() {
        Fleet fleet = new Fleet(20, 100);
        Supplier<LoadRequest> changes = LoadRequest.endlessChanges(fleet);
        Map<String, String> last = new HashMap<>();

        for (int i = 0; i < 3 * fleet.size(); i++) {
            String request = new String(changes.get().bytes(), StandardCharsets.UTF_8);
            String instance = request.replaceAll("(?s).*\"instanceId\":\"([^\"]*)\".*", "$1");
            assertThat(last.put(instance, request)).isNotEqualTo(request);
        }
        assertThat(last).hasSize(fleet.size());
    }
}
