package io.rollcall.client.internal.settings;

import io.rollcall.client.settings.Durations;
import java.time.Duration;

/**
 * When a list that suddenly empties is not accepted, because it indicates a broken server rather than a broken
 * fleet. Two cases are doubtful:
 *
 * <ul>
 *   <li>a full list that is empty or has less than half of the known instances
 *   <li>changes that, within the window, remove more than half of the instances and more than {@code few}
 * </ul>
 *
 * @param time how long servers must report the smaller list until it is accepted; zero accepts it at once
 * @param window time over which changes are added up, more than zero; the effective window is up to twice as long
 * @param few number of instances that changes may always remove at once, 0 or more
 */
public record Distrust(Duration time, Duration window, int few) {
    /** Two minutes; more than half of the instances, and more than 5, within 10 to 20 s. */
    public static final Distrust DEFAULT = new Distrust(Duration.ofMinutes(2), Duration.ofSeconds(10), 5);

    public Distrust {
        if (time.isNegative()) {
            throw new IllegalArgumentException("distrust " + time + " is negative");
        }
        Durations.requirePositive("distrust window", window);
        if (few < 0) {
            throw new IllegalArgumentException("few " + few + " is negative");
        }
    }
}
