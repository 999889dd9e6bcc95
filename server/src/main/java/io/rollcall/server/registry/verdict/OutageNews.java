package io.rollcall.server.registry.verdict;

import io.rollcall.client.model.InstanceKey;
import java.util.List;

/**
 * The facts that peers need to reach the same verdicts, and that replication does not carry.
 *
 * @param cleanEnds see {@link CleanEnds}
 */
public record OutageNews(List<Absence> absences, List<InstanceKey> cleanEnds) {
    public static final OutageNews NONE = new OutageNews(List.of(), List.of());
}
