package io.rollcall.server.outages;

import io.rollcall.client.model.InstanceKey;
import java.util.List;

/**
 * The facts that peers need to reach the same verdicts, and that replication does not carry.
 *
 * @param cancels the instances that a Eureka server has cancelled, whose tombstones look like those of expired leases
 */
public record OutageNews(List<Absence> absences, List<InstanceKey> cancels, List<Retirement> retirements) {
    public static final OutageNews NONE = new OutageNews(List.of(), List.of(), List.of());
}
