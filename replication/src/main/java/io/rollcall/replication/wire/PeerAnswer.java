package io.rollcall.replication.wire;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.Bucket;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An answer to a {@link PeerRequest}. */
public sealed interface PeerAnswer {
    /** Writes the fields in the order in which the message's {@code read} method expects them. */
    void write(MessageWriter out) throws IOException;

    /** Instances whose contents must be sent in full. If there are any, nothing was merged. */
    record Taken(List<InstanceKey> unknownContents) implements PeerAnswer {
        public Taken {
            unknownContents = List.copyOf(unknownContents);
        }

        static Taken read(MessageReader in) throws IOException {
            return new Taken(in.list("unknown contents", WireLimits.LISTED, MessageReader::key));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.list(unknownContents, (key, list) -> list.key(key));
        }
    }

    /**
     * One part of a pull, ordered by bucket and key.
     *
     * @param ready whether the sender has completed its own first sync
     * @param whole whether the part contains all records of its range, and not only those that the request's vector
     *     does not cover. A record that the sender covers but does not send was then deleted
     * @param upTo the sender's vector when it made this part
     * @param floors the sender's floors at that moment; empty unless whole
     * @param retired by node name, the latest of the incarnations that no record refers to any more
     * @param next where the next part begins; null after the last
     */
    record Part(
            boolean ready,
            boolean whole,
            Vector upTo,
            Vector floors,
            SortedMap<String, Long> retired,
            List<HomeAge> homes,
            DigestKey key,
            List<RegistryRecord> records,
            @Nullable Cursor next,
            HomeReport report)
            implements PeerAnswer {
        /** A home; {@code sinceVouched} is how long ago the sender received its last vouch. */
        public record HomeAge(NodeId home, long beat, Duration sinceVouched, Silence silence) {
            public HomeAge(NodeId home, long beat, Duration sinceVouched) {
                this(home, beat, sinceVouched, Silence.NONE);
            }

            private static HomeAge read(MessageReader in) throws IOException {
                return new HomeAge(
                        in.node("home"),
                        in.natural("beat"),
                        Duration.ofNanos(in.natural("nanoseconds since its vouch")),
                        in.added(Silence::read, Silence.NONE));
            }

            private void write(MessageWriter out) throws IOException {
                out.node(home).number(beat).nanos(sinceVouched).since(8, silence::write);
            }
        }

        public Part {
            retired = Collections.unmodifiableSortedMap(new TreeMap<>(retired));
            homes = List.copyOf(homes);
            records = List.copyOf(records);
        }

        static Part read(MessageReader in) throws IOException {
            return new Part(
                    in.flag("ready"),
                    in.flag("whole"),
                    in.vector("vector"),
                    in.vector("floors"),
                    in.retired(),
                    in.rows("homes", WireLimits.NODES, HomeAge::read),
                    in.digestKey(),
                    in.list("records", WireLimits.LISTED, RecordLayout::read),
                    in.cursor(),
                    HomeReport.read(in));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.flag(ready)
                    .flag(whole)
                    .vector(upTo)
                    .vector(floors)
                    .retired(retired)
                    .rows(homes, HomeAge::write)
                    .digestKey(key)
                    .list(records, RecordLayout::write)
                    .cursor(next);
            report.write(out);
        }
    }

    /** One result for each of the {@link PeerRequest.Claims}, in their order. */
    record ClaimResults(List<ClaimResult> results) implements PeerAnswer {
        public enum ClaimResult {
            /** The instance counts as a replacement for the asking node, and for no other. */
            GRANTED,
            /** The instance is UP and has renewed for a lease, but is too old or has counted already. */
            REFUSED,
            /** The instance is not UP, has not renewed for a lease, has missed a renewal, or has another home. */
            UNPROVEN
        }

        public ClaimResults {
            results = List.copyOf(results);
        }

        static ClaimResults read(MessageReader in) throws IOException {
            return new ClaimResults(
                    in.list("verdicts", WireLimits.LISTED, each -> ClaimResult.valueOf(each.name("verdict"))));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.list(results, (result, list) -> list.text(result.name()));
        }
    }

    /** The answering node's own digest. */
    record Root(DigestKey key, long root) implements PeerAnswer {
        static Root read(MessageReader in) throws IOException {
            return new Root(in.digestKey(), in.number("root"));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.digestKey(key).number(root);
        }
    }

    /** All records, with tombstones, of differing buckets, ascending. Others may be left for another round. */
    record Listing(DigestKey key, Vector vector, List<Integer> buckets, List<Listed> records) implements PeerAnswer {
        public Listing {
            buckets = List.copyOf(buckets);
            records = List.copyOf(records);
        }

        static Listing read(MessageReader in) throws IOException {
            return new Listing(
                    in.digestKey(),
                    in.vector("vector"),
                    in.distinct("buckets", Bucket.COUNT, list -> list.index("bucket", Bucket.COUNT)),
                    in.list("listed records", WireLimits.LISTED, Listed::read));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.digestKey(key)
                    .vector(vector)
                    .list(buckets, (bucket, list) -> list.number(bucket))
                    .list(records, Listed::write);
        }
    }

    /** The wanted records that still exist. */
    record Repaired(List<RegistryRecord> records) implements PeerAnswer {
        public Repaired {
            records = List.copyOf(records);
        }

        static Repaired read(MessageReader in) throws IOException {
            return new Repaired(in.list("records", WireLimits.LISTED, RecordLayout::read));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.list(records, RecordLayout::write);
        }
    }

    /** One result for each forwarded renewal, in the same order. */
    record Forwarded(List<Result> results) implements PeerAnswer {
        public sealed interface Result {
            /** 200: the lease was renewed. */
            record Renewed() implements Result {}

            /** 404: the instance is unknown, or the answering node is no longer its home. */
            record NotFound() implements Result {}

            /** 409: the answering node has a newer copy, which it returns. */
            record Conflict(InstanceRecord stored) implements Result {}

            private static Result read(MessageReader in) throws IOException {
                return switch (in.index("result", 3)) {
                    case 0 -> new Renewed();
                    case 1 -> new NotFound();
                    default -> {
                        if (RecordLayout.read(in) instanceof InstanceRecord stored) {
                            yield new Conflict(stored);
                        }
                        throw in.refusal("an override stands where an instance should");
                    }
                };
            }

            private void write(MessageWriter out) throws IOException {
                out.number(this instanceof Renewed ? 0 : this instanceof NotFound ? 1 : 2);
                if (this instanceof Conflict newer) {
                    RecordLayout.write(newer.stored, out);
                }
            }
        }

        public Forwarded {
            results = List.copyOf(results);
        }

        static Forwarded read(MessageReader in) throws IOException {
            return new Forwarded(in.rows("results", WireLimits.LISTED, Result::read));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.rows(results, Result::write);
        }
    }

    /**
     * The progress of notifying the watchers.
     *
     * @param watchers number of watchers that have been notified, without those {@code behind}
     * @param pollers number of addresses that poll instead of watching
     * @param slowestPoll how long these addresses may still use an old list
     */
    record Watching(State state, int watchers, int behind, int pollers, Duration slowestPoll) implements PeerAnswer {
        public enum State {
            /** The node serves no clients yet. */
            NOT_READY,
            /** The node has not merged all of the writes yet. */
            BEHIND,
            /** The node is notifying its watchers. */
            TELLING,
            /** All watchers have been notified. */
            TOLD
        }

        /** The index of a state is its number in messages. */
        private static final List<State> STATES = List.of(State.NOT_READY, State.BEHIND, State.TELLING, State.TOLD);

        static Watching read(MessageReader in) throws IOException {
            return new Watching(
                    STATES.get(in.index("state", STATES.size())),
                    in.index("watchers", Integer.MAX_VALUE),
                    in.index("behind", Integer.MAX_VALUE),
                    in.index("pollers", Integer.MAX_VALUE),
                    Duration.ofMillis(in.natural("slowest poll")));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.number(STATES.indexOf(state))
                    .number(watchers)
                    .number(behind)
                    .number(pollers)
                    .number(slowestPoll.toMillis());
        }
    }

    /** The answer to a {@link PeerRequest.Inquiry}; empty if this node does not know the question. */
    record Insight(String answer) implements PeerAnswer {
        static Insight read(MessageReader in) throws IOException {
            return new Insight(in.document("answer"));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.document(answer);
        }
    }

    /** Refuses any request: the answering node is fenced or shutting down. */
    record Declined(String why) implements PeerAnswer {
        static Declined read(MessageReader in) throws IOException {
            return new Declined(in.text("why", WireLimits.REASON));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            // The reason may quote any input. Unpaired surrogates are replaced, because the receiver would refuse them.
            String start = why.substring(0, Math.min(why.length(), WireLimits.REASON));
            out.text(new String(start.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8));
        }
    }
}
