package io.rollcall.replication.wire;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.ProcessMatch;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.record.Version;
import java.io.IOException;

/** The fields of a record in messages. The first one is its form. */
final class RecordLayout {
    static final int INSTANCE = 0;
    static final int TOMBSTONE = 1;
    static final int OVERRIDE = 2;
    static final int BY_HASH = 3;

    private RecordLayout() {}

    static void write(RegistryRecord record, MessageWriter out) throws IOException {
        if (record instanceof OverrideRecord override) {
            out.open(OVERRIDE)
                    .override(override.key(), override.status(), override.stamp(), override.dot())
                    .end();
        } else if (record instanceof InstanceRecord instance) {
            EncodedInstance encoded = instance.encoded();
            out.open(encoded == null ? TOMBSTONE : INSTANCE)
                    .instance(instance.key(), instance.version(), instance.dot());
            if (encoded == null) {
                out.text(String.valueOf(instance.reason()));
            } else {
                out.bytes(encoded.members())
                        .text(encoded.status().name())
                        .number(encoded.lease().renewalSeconds())
                        .number(encoded.lease().durationSeconds());
            }
            writeProcess(instance.process(), out);
            if (encoded != null) {
                HoldLayout.write(instance.hold(), out);
            }
            out.end();
        }
    }

    static MessageWriter writeProcess(long process, MessageWriter out) throws IOException {
        return out.since(9, added -> added.number(process));
    }

    static long readProcess(MessageReader in) throws IOException {
        return in.added(added -> added.natural("process"), ProcessMatch.NO_PROCESS);
    }

    static RegistryRecord read(MessageReader in) throws IOException {
        in.open("record");
        RegistryRecord record = read(in.number("form of a record"), in);
        in.end("record");
        return record;
    }

    /** Reads the rest of a record after its form. */
    static RegistryRecord read(long form, MessageReader in) throws IOException {
        if (form < INSTANCE || form > OVERRIDE) {
            throw in.refusal("no record has form " + form);
        }
        InstanceKey key = in.key();
        if (form == OVERRIDE) {
            return new OverrideRecord(key, in.statusOrNull(), in.counted("stamp"), in.dot());
        }
        Version version = in.version();
        Dot dot = in.dot();
        if (form == TOMBSTONE) {
            TombstoneReason reason = TombstoneReason.valueOf(in.name("reason"));
            return new InstanceRecord(key, version, null, reason, dot, readProcess(in));
        }
        byte[] members = in.bytes("statement", WireLimits.MESSAGE_BYTES);
        InstanceStatus status = in.status();
        LeaseTerms lease = new LeaseTerms(in.positive("seconds between renewals"), in.positive("seconds of a lease"));
        long process = readProcess(in);
        HoldState hold = HoldLayout.read(in);
        try {
            return new InstanceRecord(
                    key, version, statement(key, version, members, status, lease), null, dot, process, hold);
        } catch (IllegalArgumentException invalid) {
            throw new UnreadableStatementException(key, dot.writer(), String.valueOf(invalid.getMessage()));
        }
    }

    private static EncodedInstance statement(
            InstanceKey key, Version version, byte[] members, InstanceStatus status, LeaseTerms lease) {
        if (members.length > WireLimits.STATEMENT_BYTES) {
            throw new IllegalArgumentException(
                    "the statement has " + members.length + " bytes, more than " + WireLimits.STATEMENT_BYTES);
        }
        EncodedInstance encoded = EncodedInstance.restored(key, members, status, lease);
        if (encoded.contentHash() != version.contentHash()) {
            throw new IllegalArgumentException("the statement has another hash than its version says");
        }
        return encoded;
    }

    /**
     * The statement of one record is invalid or too large, and the message around it is intact. All fields of the record
     * have been read.
     */
    static final class UnreadableStatementException extends IOException {
        private static final long serialVersionUID = 1L;

        UnreadableStatementException(InstanceKey key, NodeId writer, String why) {
            super(key + ", written by " + writer.name() + ": " + Excerpt.of(why, 200));
        }
    }
}
