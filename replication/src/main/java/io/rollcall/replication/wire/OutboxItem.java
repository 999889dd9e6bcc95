package io.rollcall.replication.wire;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Version;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** An element of a batch. */
public sealed interface OutboxItem {
    void write(MessageWriter out) throws IOException;

    /** Returns empty for a kind of item that a later release has added. */
    static Optional<OutboxItem> read(MessageReader in) throws IOException {
        in.open("item");
        Optional<OutboxItem> item = switch (in.index("form of an item", Integer.MAX_VALUE)) {
            case Push.FORM -> Optional.of(Push.read(in));
            case Summary.FORM -> Optional.of(Summary.read(in));
            default -> Optional.empty();
        };
        in.end("item");
        return item;
    }

    /** The sender's own writes from after {@code fromSeq} to {@code toSeq}, without those replaced since. */
    record Push(long fromSeq, long toSeq, List<Write> writes) implements OutboxItem {
        private static final int FORM = 0;

        public Push {
            writes = List.copyOf(writes);
        }

        private static Push read(MessageReader in) throws IOException {
            long from = in.natural("fromSeq");
            long to = in.number("toSeq", from, Long.MAX_VALUE);
            return new Push(from, to, in.list("writes", WireLimits.LISTED, Write::read));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.open(FORM)
                    .number(fromSeq)
                    .number(toSeq)
                    .list(writes, Write::write)
                    .end();
        }
    }

    sealed interface Write {
        InstanceKey key();

        void write(MessageWriter out) throws IOException;

        private static Write read(MessageReader in) throws IOException {
            in.open("write");
            long form = in.number("form of a write");
            Write write = form == RecordLayout.BY_HASH
                    ? new ByHash(in.key(), in.version(), in.dot(), RecordLayout.readProcess(in), HoldLayout.read(in))
                    : new Whole(RecordLayout.read(form, in));
            in.end("write");
            return write;
        }

        record Whole(RegistryRecord record) implements Write {
            @Override
            public InstanceKey key() {
                return record.key();
            }

            @Override
            public void write(MessageWriter out) throws IOException {
                RecordLayout.write(record, out);
            }
        }

        /**
         * A live instance whose content the receiver should already have. The version contains the hash of that
         * content. A take-over of a dead node's instances therefore does not send their contents again.
         */
        record ByHash(InstanceKey key, Version version, Dot dot, long process, HoldState hold) implements Write {
            @Override
            public void write(MessageWriter out) throws IOException {
                out.open(RecordLayout.BY_HASH).instance(key, version, dot);
                HoldLayout.write(hold, RecordLayout.writeProcess(process, out));
                out.end();
            }
        }
    }

    /**
     * The sender's progress with every writer. It renews all leases that a home vouches for.
     *
     * @param retired by node name, the latest of the incarnations that no record refers to any more
     * @param preserved homes whose instances the sender keeps by self-preservation
     */
    record Summary(List<Progress> writers, SortedMap<String, Long> retired, List<NodeId> preserved)
            implements OutboxItem {
        private static final int FORM = 1;

        public Summary {
            writers = List.copyOf(writers);
            retired = Collections.unmodifiableSortedMap(new TreeMap<>(retired));
            preserved = List.copyOf(preserved);
        }

        private static Summary read(MessageReader in) throws IOException {
            return new Summary(
                    in.rows("writers", WireLimits.NODES, Progress::read),
                    in.retired(),
                    in.distinct("preserved", WireLimits.NODES, home -> home.node("home")));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.open(FORM)
                    .rows(writers, Progress::write)
                    .retired(retired)
                    .list(preserved, (home, list) -> list.node(home))
                    .end();
        }

        /** Returns the last merged write of a writer, 0 if there is none. */
        public long seqOf(NodeId writer) {
            for (Progress progress : writers) {
                if (progress.writer().equals(writer)) {
                    return progress.seq();
                }
            }

            return 0;
        }

        /**
         * The progress of a writer.
         *
         * @param beat the highest by which the writer vouched at the sender, 0 if none
         * @param sinceVouched zero for a writer that is alive or remembered
         */
        public record Progress(NodeId writer, long seq, long beat, Silence silence, Duration sinceVouched) {
            public Progress(NodeId writer, long seq, long beat) {
                this(writer, seq, beat, Silence.NONE, Duration.ZERO);
            }

            private static Progress read(MessageReader in) throws IOException {
                return new Progress(
                        in.node("writer"),
                        in.natural("seq"),
                        in.natural("beat"),
                        in.added(Silence::read, Silence.NONE),
                        in.added(age -> Duration.ofNanos(age.natural("nanoseconds since its vouch")), Duration.ZERO));
            }

            private void write(MessageWriter out) throws IOException {
                out.node(writer)
                        .number(seq)
                        .number(beat)
                        .since(8, silence::write)
                        .since(8, age -> age.nanos(sinceVouched));
            }
        }
    }
}
