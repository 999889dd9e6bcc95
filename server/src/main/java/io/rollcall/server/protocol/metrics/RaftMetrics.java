package io.rollcall.server.protocol.metrics;

import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.persistent.PersistentEntries;

/** The Raft group of the persistent entries. Without samples on a node that has none. */
record RaftMetrics(PersistentEntries entries) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        Metric state = page.gauge("registry_raft_state", "1 for the current state of this member", "state");
        Metric term = page.gauge("registry_raft_term", "Current term");
        Metric leader = page.gauge("registry_raft_leader", "1 if this member is the leader");
        Metric led = page.gauge("registry_raft_has_leader", "1 if this member knows a leader");
        Metric applied = page.gauge("registry_raft_applied_index", "Index of the last applied log entry");
        Metric behind = page.gauge("registry_raft_commit_behind", "Committed log entries that are not applied yet");
        Metric stale = page.gauge("registry_raft_stale", "1 while persistent entries may be stale");
        Metric differs = page.gauge(
                "registry_raft_entries_differ", "1 if the persistent entries differ from those of another member");
        Metric used = page.gauge("registry_raft_disk_bytes", "Size of the log and its snapshots");
        Metric free = page.gauge("registry_raft_disk_free_bytes", "Free space on the disk of the log");
        Metric least = page.gauge("registry_raft_disk_least_bytes", "Free space below which writes are rejected");
        Metric commands = page.counter("registry_raft_commands_total", "Writes that this member proposed");
        Metric unanswered =
                page.counter("registry_raft_unanswered_total", "Writes that a majority did not confirm in time");
        Metric changes = page.counter("registry_raft_leader_changes_total", "Leader changes seen here");
        PersistentStore store = entries.store();
        if (store == null) {
            return;
        }
        StoreStatus status = store.status();
        for (StoreStatus.State each : StoreStatus.State.values()) {
            state.add(each == status.state() ? 1 : 0, each.name());
        }
        term.add(status.term());
        leader.add(status.role() == StoreStatus.Role.LEADER ? 1 : 0);
        led.add(status.leader() == null ? 0 : 1);
        if (status.appliedIndex() >= 0) {
            applied.add(status.appliedIndex());
        }
        behind.add(Math.max(0, status.committedIndex() - Math.max(0, status.appliedIndex())));
        stale.add(status.group().staleBecause().isEmpty() ? 0 : 1);
        differs.add(status.group().differs() ? 1 : 0);
        used.add(status.disk().usedBytes());
        if (status.disk().usableBytes() >= 0) {
            free.add(status.disk().usableBytes());
        }
        least.add(status.disk().leastBytes());
        commands.add(status.counts().proposed());
        unanswered.add(status.counts().unanswered());
        changes.add(status.counts().leaderChanges());
    }
}
