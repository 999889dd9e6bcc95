package io.rollcall.server.registry.verdict;

import io.rollcall.client.model.InstanceKey;
import java.util.List;

/**
 * What the peers need for the same verdicts, and replication does not carry.
 *
 * @param cleanEnds see {@link CleanEnds}
 */
public record OutageNews(List<Absence> absences, List<InstanceKey> cleanEnds) {
    public static final OutageNews NONE = new OutageNews(List.of(), List.of());
}
