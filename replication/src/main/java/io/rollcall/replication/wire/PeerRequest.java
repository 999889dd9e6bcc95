package io.rollcall.replication.wire;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.record.Version;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A request from one node to another. */
public sealed interface PeerRequest {
    /** The kind of a request, used for routes, counters and log lines. */
    @SuppressWarnings("ImmutableEnumChecker") // the functions are references to static methods
    enum Kind {
        BATCH("batch", 1, Batch.class, Batch::read, PeerAnswer.Taken.class, PeerAnswer.Taken::read),
        PULL("pull", 2, Pull.class, Pull::read, PeerAnswer.Part.class, PeerAnswer.Part::read),
        DIGEST("digest", 3, Digest.class, Digest::read, PeerAnswer.Root.class, PeerAnswer.Root::read),
        BUCKETS("buckets", 4, Buckets.class, Buckets::read, PeerAnswer.Listing.class, PeerAnswer.Listing::read),
        REPAIR("repair", 5, Repair.class, Repair::read, PeerAnswer.Repaired.class, PeerAnswer.Repaired::read),
        FORWARD("forward", 6, Forward.class, Forward::read, PeerAnswer.Forwarded.class, PeerAnswer.Forwarded::read),
        // 7 is not available: its answer would have the number of a declined request.
        TOLD("told", 8, DeliveryQuery.class, DeliveryQuery::read, PeerAnswer.Watching.class, PeerAnswer.Watching::read),
        CLAIM("claim", 9, Claims.class, Claims::read, PeerAnswer.ClaimResults.class, PeerAnswer.ClaimResults::read),
        INQUIRY("inquiry", 10, Inquiry.class, Inquiry::read, PeerAnswer.Insight.class, PeerAnswer.Insight::read);

        /** All kinds, without the copy that {@code values()} makes. */
        static final List<Kind> ALL = List.of(values());

        private final String path;
        /** Identifies the kind in messages. Must never be reused for another kind. */
        final int number;

        private final Class<? extends PeerRequest> requestType;
        final MessageReader.Reading<PeerRequest> request;
        final Class<? extends PeerAnswer> answerType;
        final MessageReader.Reading<PeerAnswer> answer;

        Kind(
                String path,
                int number,
                Class<? extends PeerRequest> requestType,
                MessageReader.Reading<PeerRequest> request,
                Class<? extends PeerAnswer> answerType,
                MessageReader.Reading<PeerAnswer> answer) {
            this.path = path;
            this.number = number;
            this.requestType = requestType;
            this.request = request;
            this.answerType = answerType;
            this.answer = answer;
        }

        /** The last segment of the request's path. */
        public String path() {
            return path;
        }
    }

    default Kind kind() {
        for (Kind kind : Kind.ALL) {
            if (kind.requestType.isInstance(this)) {
                return kind;
            }
        }
        throw new IllegalStateException("no kind has " + getClass());
    }

    /** Writes the fields in the order in which the message's {@code read} method expects them. */
    void write(MessageWriter out) throws IOException;

    /** The next elements of an outbox. */
    record Batch(List<OutboxItem> items) implements PeerRequest {
        public Batch {
            items = List.copyOf(items);
        }

        private static Batch read(MessageReader in) throws IOException {
            return new Batch(in.list("items", WireLimits.LISTED, OutboxItem::read).stream()
                    .flatMap(Optional::stream)
                    .toList());
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.list(items, OutboxItem::write);
        }
    }

    /**
     * Requests the records that {@code seen} does not cover, from where the previous part ended; all records, if {@code
     * seen} was below a floor then.
     */
    record Pull(Vector seen, boolean whole, @Nullable Cursor after) implements PeerRequest {

        private static Pull read(MessageReader in) throws IOException {
            return new Pull(in.vector("vector"), in.flag("whole"), in.cursor());
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.vector(seen).flag(whole).cursor(after);
        }
    }

    /** Starts a digest round. */
    record Digest(DigestKey key, long root) implements PeerRequest {
        private static Digest read(MessageReader in) throws IOException {
            return new Digest(in.digestKey(), in.number("root"));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.digestKey(key).number(root);
        }
    }

    /** The sums of all buckets, sent if the roots differ. */
    record Buckets(DigestKey key, List<Long> sums) implements PeerRequest {
        public Buckets {
            sums = List.copyOf(sums);
        }

        private static Buckets read(MessageReader in) throws IOException {
            return new Buckets(in.digestKey(), in.sums());
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.digestKey(key).sums(sums);
        }
    }

    /**
     * Ends a digest round: records that the receiver lacks, those that the sender wants, and those that it covers but
     * has deleted. The vector is of the same moment.
     */
    record Repair(Vector vector, List<RegistryRecord> records, List<RecordName> wanted, List<RecordName> absent)
            implements PeerRequest {
        public Repair {
            records = List.copyOf(records);
            wanted = List.copyOf(wanted);
            absent = List.copyOf(absent);
        }

        private static Repair read(MessageReader in) throws IOException {
            return new Repair(
                    in.vector("vector"),
                    in.list("records", WireLimits.LISTED, RecordLayout::read),
                    in.list("wanted", WireLimits.LISTED, MessageReader::recordName),
                    in.list("absent", WireLimits.LISTED, MessageReader::recordName));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.vector(vector)
                    .list(records, RecordLayout::write)
                    .list(wanted, (name, list) -> list.recordName(name))
                    .list(absent, (name, list) -> list.recordName(name));
        }
    }

    /** Forwards renewals of instances whose home is the receiver, with the version of the sender's copy. */
    record Forward(NodeId home, List<Renewal> renewals) implements PeerRequest {
        public record Renewal(InstanceKey key, Version version) {
            private static Renewal read(MessageReader in) throws IOException {
                return new Renewal(in.key(), in.version());
            }

            private void write(MessageWriter out) throws IOException {
                out.key(key).version(version);
            }
        }

        public Forward {
            renewals = List.copyOf(renewals);
        }

        private static Forward read(MessageReader in) throws IOException {
            return new Forward(in.node("home"), in.rows("renewals", WireLimits.LISTED, Renewal::read));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.node(home).rows(renewals, Renewal::write);
        }
    }

    /** Asks the home of instances to count them as replacements of instances that the sender holds. */
    record Claims(List<Claim> claims) implements PeerRequest {
        /** The instance must have first registered {@code within} this time. Zero only asks whether it renews. */
        public record Claim(InstanceKey key, Duration within) {
            private static Claim read(MessageReader in) throws IOException {
                return new Claim(in.key(), Duration.ofNanos(in.natural("nanoseconds since its registration")));
            }

            private void write(MessageWriter out) throws IOException {
                out.key(key).nanos(within);
            }
        }

        public Claims {
            claims = List.copyOf(claims);
        }

        private static Claims read(MessageReader in) throws IOException {
            return new Claims(in.rows("claims", WireLimits.LISTED, Claim::read));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.rows(claims, Claim::write);
        }
    }

    /**
     * Asks whether all watchers have received these writes, and this change of the persistent entries, 0 if none. The
     * sender repeats it with the same number until they have.
     *
     * @param applications the stored names of the changed applications; empty for all
     */
    record DeliveryQuery(long number, Vector upTo, long raft, Namespace namespace, Set<String> applications)
            implements PeerRequest {
        /** A change of more applications counts as one of all, which keeps the frequent query small. */
        private static final int MOST_APPLICATIONS = 200;

        public DeliveryQuery {
            applications = applications.size() > MOST_APPLICATIONS ? Set.of() : Set.copyOf(applications);
        }

        private static DeliveryQuery read(MessageReader in) throws IOException {
            return new DeliveryQuery(
                    in.number("number"),
                    in.vector("vector"),
                    in.natural("raft"),
                    new Namespace(in.name("namespace")),
                    Set.copyOf(in.added(
                            more -> more.list(
                                    "applications",
                                    MOST_APPLICATIONS,
                                    each -> each.text("application", WireLimits.STATEMENT_BYTES)),
                            List.<String>of())));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.number(number).vector(upTo).number(raft).text(namespace.name());
            out.since(8, more -> more.list(new TreeSet<>(applications), (name, each) -> each.text(name)));
        }
    }

    /** A question or a request between two servers. Only the server reads its text. */
    record Inquiry(String question) implements PeerRequest {
        private static Inquiry read(MessageReader in) throws IOException {
            return new Inquiry(in.document("question"));
        }

        @Override
        public void write(MessageWriter out) throws IOException {
            out.document(question);
        }
    }
}
