package io.rollcall.server.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.holds.Census;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"DEFAULT, NONE, true", "REQUIRED, STOP, false"})
    void only_a_required_application_is_missed_for_more_than_a_day(
            OutagePolicy.Expectation expectation, Facts.Loss afterDay, boolean isOver) {
        Incident incident = new Incident(ORDERS, 0);
        incident.crashed("1", 0);
        long hour = Duration.ofHours(1).toNanos();
        List<Facts.Loss> losses = new ArrayList<>();
        for (long now : List.of(0L, hour - 1, hour, 24 * hour - 1, 24 * hour)) {
            incident.update(
                    new Facts(Census.NONE, 0, Facts.Remaining.NONE, incident.past(now), expectation, null, false),
                    Instant.EPOCH,
                    now);
            losses.add(incident.past(now).loss());
        }
        assertThat(losses)
                .containsExactly(Facts.Loss.CRASH, Facts.Loss.CRASH, Facts.Loss.STOP, Facts.Loss.STOP, afterDay);
        assertThat(incident.isOver(24 * hour)).isEqualTo(isOver);
    }
}
