package io.rollcall.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.server.api.RestoreDocument;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.persistent.MemoryStore.Fault;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EntryRestorerTest {
    private static final Instance INSTANCE = LocalNode.instance("DB", "db-1");

    @AutoClose
    private final LocalNode node = new LocalNode();

    private static BackupEntry entry(InstanceStatus override) {
        Registration registration = new Registration(override, 0, 0, 0, 0, 0, ActionType.ADDED, false);
        return new BackupEntry(new RegisteredInstance(INSTANCE, registration), 0);
    }

    private EntryRestorer.Report restore(BackupEntry entry) {
        return new EntryRestorer(node.registry, Caller.NODE)
                .restore(List.of(entry))
                .join();
    }

    @Test
    void an_entry_whose_answers_are_lost_is_restored_by_the_same_request_and_never_up_before_its_override() {
        BackupEntry entry = entry(InstanceStatus.OUT_OF_SERVICE);
        node.store.simulate(Fault.UNANSWERED);
        assertThat(restore(entry).failure()).isPresent();
        assertThat(node.stored(entry.key()).status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);

        node.store.simulate(Fault.NONE);
        assertThat(restore(entry))
                .isEqualTo(new EntryRestorer.Report(new RestoreDocument(1, List.of()), Optional.empty()));

        PersistentEntry stored = node.store.copy().entries().get(0);
        assertThat(stored.encoded().status()).isEqualTo(InstanceStatus.UP);
        assertThat(stored.override()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(restore(entry).result().restored()).isEqualTo(1);
        assertThat(node.store.copy().seq()).isEqualTo(stored.version());
    }

    @Test
    void an_entry_that_is_registered_during_the_restore_stays() {
        node.persist(INSTANCE.withStatus(InstanceStatus.DOWN));

        EntryRestorer.Report report = restore(entry(InstanceStatus.UNKNOWN));

        assertThat(report.result().restored()).isZero();
        assertThat(report.result().left())
                .containsExactly(new RestoreDocument.Left("DB", "db-1", "it changed during the restore"));
        assertThat(node.stored(INSTANCE.key()).status()).isEqualTo(InstanceStatus.DOWN);
    }
}
