package io.rollcall.server.registry.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.holds.Census;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IncidentsTest {
    private static final StoredName ORDERS = new StoredName("ORDERS");

    private final Incidents incidents = new Incidents(10_000);

    @Test
    void a_storm_of_stopped_jobs_displaces_no_outage() {
        incidents.open(ORDERS, 0, incident -> incident.judged(VerdictKind.UNAVAILABLE, Instant.EPOCH));
        IntStream.range(0, 1_000).forEach(number -> incidents.open(new StoredName("JOB-" + number), 0, incident -> {}));
        assertThat(incidents.applications()).hasSizeLessThan(16).contains(ORDERS, new StoredName("JOB-999"));
        assertThat(incidents.takeChanged()).hasSizeLessThan(16);
        assertThat(incidents.dropped()).isGreaterThan(980);
    }

    @Test
    void a_table_full_of_outages_keeps_the_first_ones_and_takes_no_failures() {
        IntStream.range(0, 100)
                .forEach(number -> incidents.open(
                        new StoredName("APP-" + number),
                        0,
                        incident -> incident.judged(VerdictKind.UNAVAILABLE, Instant.EPOCH)));
        assertThat(incidents.applications()).hasSizeLessThan(16).contains(new StoredName("APP-0"));
        assertThat(incidents.hasRoomForFailures()).isFalse();
    }

    @Test
    void readers_of_the_whole_list_prolong_a_crash_for_one_day_at_most() {
        Incident incident = new Incident(ORDERS, 0);
        incident.crashed("1", 0);
        incident.counted(Census.NONE, Instant.EPOCH, 0);
        long day = Duration.ofDays(1).toNanos();
        incident.prolongCrash(day - 10);
        assertThat(incident.past(day - 1).hasCrashed()).isTrue();
        assertThat(incident.past(day).hasCrashed()).isFalse();
        assertThat(incident.isOver(day)).isTrue();

        incident.asked(day - 10);
        assertThat(incident.isOver(day)).isFalse();
    }
}
