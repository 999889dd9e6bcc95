package io.rollcall.server.cli.remote;

import io.rollcall.server.cli.console.CommandFailedException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/**
 * What the clock of a node shows.
 *
 * @param ahead of the clock of this machine, to about a second; negative if it is behind
 */
public record ClockReading(String node, Duration ahead) {
    /**
     * Reads the {@code Date} header of a health probe, which needs no credentials. Blocks.
     *
     * @throws CommandFailedException if the node does not answer
     */
    public static ClockReading of(RegistryHttp http, RegistryAddress address, InstantSource wall) {
        RegistryHttp.Answer answer = http.probe(address, "health/live");
        Instant here = wall.instant().truncatedTo(ChronoUnit.SECONDS);
        try {
            Instant there = DateTimeFormatter.RFC_1123_DATE_TIME.parse(answer.header("Date"), Instant::from);
            return new ClockReading(address.toString(), Duration.between(here, there));
        } catch (DateTimeException none) {
            throw new CommandFailedException(address + " does not say what time it is: is it a Rollcall node?");
        }
    }
}
