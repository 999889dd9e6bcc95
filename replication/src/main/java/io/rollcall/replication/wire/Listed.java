package io.rollcall.replication.wire;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.Version;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A live record or tombstone without its content: only the fields that decide which of two records is newer. */
public sealed interface Listed {
    RecordName name();

    Dot dot();

    default boolean isLive() {
        return this instanceof OfInstance instance ? !instance.version.tombstone() : ((OfOverride) this).status != null;
    }

    void write(MessageWriter out) throws IOException;

    static Listed read(MessageReader in) throws IOException {
        in.open("listed record");
        long form = in.number("form of a listed record");
        InstanceKey key = in.key();
        Listed listed;
        if (form == RecordLayout.INSTANCE) {
            listed = new OfInstance(key, in.version(), in.dot(), HoldLayout.read(in));
        } else if (form == RecordLayout.OVERRIDE) {
            listed = new OfOverride(key, in.statusOrNull(), in.counted("stamp"), in.dot());
        } else {
            throw in.refusal("no listed record has form " + form);
        }
        in.end("listed record");
        return listed;
    }

    record OfInstance(InstanceKey key, Version version, Dot dot, HoldState hold) implements Listed {
        @Override
        public void write(MessageWriter out) throws IOException {
            out.open(RecordLayout.INSTANCE).instance(key, version, dot);
            HoldLayout.write(hold, out);
            out.end();
        }

        @Override
        public RecordName name() {
            return new RecordName(key, RecordName.Of.INSTANCE);
        }
    }

    /** An override, which is small enough to be listed completely. */
    record OfOverride(InstanceKey key, @Nullable InstanceStatus status, long stamp, Dot dot) implements Listed {
        @Override
        public void write(MessageWriter out) throws IOException {
            out.open(RecordLayout.OVERRIDE).override(key, status, stamp, dot).end();
        }

        @Override
        public RecordName name() {
            return new RecordName(key, RecordName.Of.OVERRIDE);
        }
    }
}
