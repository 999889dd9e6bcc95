package io.rollcall.replication.mutants;

import io.rollcall.replication.sim.Bias;
import java.util.List;
import java.util.stream.Stream;

/** The faults. Where a second mechanism would make good what the first does wrong, that is switched off too. */
final class PlantedFaults {
    /** Digest rounds find what a full copy, or its lack, leaves behind. */
    private static final Mutant.Patch DIGEST_DROPS = new Mutant.Patch(
            "Reconciler.java", "repaired(peer, \"dropped, deleted there\", mine, other); merger.drop(mine);", "");

    private static final Mutant.Patch DIGEST_TELLS_ABSENT = new Mutant.Patch(
            "Reconciler.java",
            "if (mine != null && mine.isLive() && isCovered(theirs.vector(), mine)) {",
            "if (mine != null && theirs == null) {");

    private static final Mutant.Patch FULL_COPIES = new Mutant.Patch(
            "RecordTable.java",
            "return streams.entrySet().stream() .anyMatch(entry -> seen.of(entry.getKey()) < entry.getValue().floor());",
            "return false;");

    /** Takes part in making good a home that did not renew. */
    private static final Mutant.Patch EVICTIONS_REFUTED =
            new Mutant.Patch("RecordMerger.java", "&& tombstone.isRefutable()", "&& tombstone.reason() == null");

    private static final Mutant.Patch ANSWERS_MINDED = new Mutant.Patch(
            "RenewalForwarder.java",
            "private void end(PeerRequest.Forward request, List<PeerAnswer.Forwarded.Result> results) {",
            "private void end(PeerRequest.Forward request, List<PeerAnswer.Forwarded.Result> results) { if (loop != null) { return; }");

    private PlantedFaults() {}

    static List<Mutant> all() {
        return Stream.of(order(), streams(), deletions(), absence(), homes(), silence(), time(), identity(), restarts())
                .flatMap(List::stream)
                .toList();
    }

    /** Last lists and late writes. */
    private static List<Mutant> restarts() {
        return Stream.of(
                        Mutant.of(
                                "restart-ignores-list",
                                "a node ignores its last list",
                                "LastList.java",
                                "if (!parts.admission.admitsFromPeer(checkpoint.bytes())) {",
                                "if (checkpoint != null) {"),
                        Mutant.of(
                                "restart-keeps-remembered-to-itself",
                                "a pull tells nothing about remembered homes",
                                "PullSource.java",
                                "state.stays().report(state.table().self(), identity.beat())",
                                "new io.rollcall.replication.wire.HomeReport(state.stays().report(state.table().self(), identity.beat()).heard(), List.of())"),
                        Mutant.of(
                                "restart-saves-no-tombstones",
                                "the last list misses a change that readers do not see",
                                "UnsavedChanges.java",
                                "put(key); if (now == null) {",
                                "if (now == null) {"),
                        Mutant.of(
                                "restart-adopts-vector-first",
                                "a torn list brings its vector",
                                "LastList.java",
                                "keys.forEach(key -> withoutEvents(",
                                "locked(() -> parts.loader.end(checkpoint)); keys.forEach(key -> withoutEvents("),
                        Mutant.of(
                                "restart-renews",
                                "loading counts as a renewal",
                                "ListLoader.java",
                                "saved.encoded().lease(), 0,",
                                "saved.encoded().lease(), state.now(),"),
                        Mutant.of(
                                "restart-stays-for-ever",
                                "a stay never ends",
                                "Stays.java",
                                "return Math.max(leaseEnd, begin + stay.least);",
                                "return Long.MAX_VALUE;"),
                        Mutant.of(
                                "restart-late-write",
                                "a late write changes a later process",
                                "LateWrites.java",
                                "> named",
                                "< 0"))
                .map(mutant -> mutant.in(Bias.RESTARTS))
                .toList();
    }

    /** Which of two records is newer. */
    private static List<Mutant> order() {
        return List.of(
                Mutant.of(
                                "merge-takes-equal-versions",
                                "of two records with equal versions, the last to arrive wins",
                                "InstanceRecord.java",
                                "return compareTo(that.version, that.hold, that.dot) > 0;",
                                "return version.compareTo(that.version) >= 0;")
                        .in(Bias.BURIED_APART),
                Mutant.of(
                        "override-takes-equal-stamps",
                        "of two overrides with equal timestamps, the last to arrive wins",
                        "OverrideRecord.java",
                        "return ORDER.compare(this, (OverrideRecord) other) > 0;",
                        "return stamp >= ((OverrideRecord) other).stamp;"),
                Mutant.of(
                        "override-order-ignores-stamps",
                        "a newer override does not replace an older one",
                        "OverrideRecord.java",
                        "Comparator.comparingLong(OverrideRecord::stamp)",
                        "Comparator.<OverrideRecord>comparingLong(record -> 0)"),
                Mutant.of(
                        "override-not-shown",
                        "an override from a peer is stored but not applied",
                        "RecordMerger.java",
                        "publisher.stored(arriving); publisher.overrideChanged(key);",
                        "publisher.stored(arriving);"),
                Mutant.of(
                        "epoch-not-raised",
                        "a takeover is not newer than the record that it takes over",
                        "Version.java",
                        "epoch + 1, tombstone",
                        "epoch, tombstone"),
                Mutant.of(
                        "cancel-loses-to-its-own-life",
                        "a cancel does not beat the registration that it cancels",
                        "Version.java",
                        ".thenComparing(Version::cancelled)",
                        ".thenComparing(Version::cancelled, java.util.Comparator.reverseOrder())"),
                Mutant.of(
                                "hash-not-compared",
                                "content that is sent by hash is assumed to equal the stored content",
                                "PeerStreams.java",
                                "return content != null && content.contentHash() == named.version().contentHash() ? content : null;",
                                "return content;")
                        .without(
                                "RecordWriter.java",
                                "&& before.version().contentHash() == instance.version().contentHash();",
                                ";"));
    }

    /** The numbered streams. */
    private static List<Mutant> streams() {
        return List.of(
                Mutant.of(
                        "no-gap-check",
                        "a push is merged although earlier writes were lost",
                        "PeerStreams.java",
                        "if (state.table().reached(writer) < push.fromSeq()) {",
                        "if (push.fromSeq() < 0) {"),
                Mutant.of(
                                "vector-at-first-part",
                                "a pull counts as complete after its first part",
                                "PeerStreams.java",
                                "if (last) { start.reached()",
                                "{ start.reached()")
                        .without(
                                "PeerRequestHandler.java",
                                "part((PeerRequest.Pull) request, partBytes)",
                                "part((PeerRequest.Pull) request, 400)"),
                Mutant.of(
                                "pull-counts-its-last-part",
                                "a pull covers writes that came after its first part",
                                "Puller.java",
                                "start.least(part.upTo())",
                                "part.upTo()")
                        .without(
                                "PeerRequestHandler.java",
                                "part((PeerRequest.Pull) request, partBytes)",
                                "part((PeerRequest.Pull) request, 400)"),
                Mutant.of(
                        "outbox-dropped-without-gap",
                        "a dropped outbox leaves no gap for the peer to notice",
                        "Outbox.java",
                        "sent = offered; sending = offered; return hadWrites;",
                        "sending = offered; return hadWrites;"),
                Mutant.of(
                                "coalesced-late",
                                "a newer write goes to the end, and the older one's place counts as sent",
                                "Outbox.java",
                                "waiting.merge(position, write, Write::replacedBy);",
                                "Write older = waiting.remove(position); waiting.put(seq, older == null ? write : older.replacedBy(write)); places.put(RecordName.of(write.record()), seq);")
                        .without("Outbox.java", "MOST_WRITES = 1_000;", "MOST_WRITES = 1;"),
                Mutant.of(
                        "one-too-far",
                        "a push counts for one write more than it covers",
                        "PeerStreams.java",
                        "cluster.merged(writer, push.toSeq());",
                        "cluster.merged(writer, push.toSeq() + 1);"),
                Mutant.of(
                        "failed-batch-forgotten",
                        "the writes of a lost batch are not sent again",
                        "Outbox.java",
                        "TreeMap<Long, Write> back = inFlight;",
                        "TreeMap<Long, Write> back = new TreeMap<>();"),
                Mutant.of(
                                "batch-covers-queued-writes",
                                "a batch claims to cover writes that are still queued",
                                "Outbox.java",
                                "sending = waiting.isEmpty() ? offered : waiting.firstKey() - 1;",
                                "sending = offered;")
                        .without("Outbox.java", "MOST_WRITES = 1_000;", "MOST_WRITES = 1;"),
                Mutant.of(
                        "pulls-side-by-side",
                        "a pull begins while another runs",
                        "Synchronizer.java",
                        "link != null && !puller.isRunning() &&",
                        "link != null &&"),
                Mutant.of(
                        "forwarded-twice",
                        "each batch goes to its peer twice",
                        "WriteSender.java",
                        "send(link, link.outbox.take());",
                        "PeerRequest.Batch batch = link.outbox.take(); send(link, batch); send(link, batch);"),
                Mutant.of(
                                "passed-on",
                                "the replication header is ignored: a peer's writes are replicated again",
                                "RecordMerger.java",
                                "if (!(arriving instanceof InstanceRecord instance)) {",
                                "writer.send(arriving); if (!(arriving instanceof InstanceRecord instance)) {")
                        .also(
                                "RecordWriter.java",
                                "private void write(RegistryRecord record) {",
                                "public void send(RegistryRecord record) { listener.accept(new OwnWrite(record, false)); } private void write(RegistryRecord record) {"));
    }

    /** Deletions. */
    private static List<Mutant> deletions() {
        return List.of(
                Mutant.of(
                        "tombstones-collected-at-once",
                        "a tombstone is collected before the peers have it",
                        "RecordExpiry.java",
                        "long before = state.now() - state.settings().tombstoneTtl().toNanos();",
                        "long before = state.now();"),
                Mutant.of(
                        "orphans-stay",
                        "the instances of a dead home are never removed",
                        "Expiry.java",
                        "parts.preservation.removeOrphans();",
                        ""),
                Mutant.of(
                        "note-grows-old",
                        "the note of a persistent entry expires",
                        "RecordExpiry.java",
                        "if (state.persistent().isPersistent(key)) { kept.add(key);",
                        "if (key == null) { kept.add(key);"),
                Mutant.of(
                        "superseded-only-at-home",
                        "a node that is not the home of an instance does not supersede it",
                        "ModeChanges.java",
                        "if (stored != null)",
                        "if (stored != null && state.table().isHome(stored))"));
    }

    /** Records that a peer has deleted and forgotten. */
    private static List<Mutant> absence() {
        return List.of(
                Mutant.of(
                                "floor-not-raised",
                                "the collection of a tombstone is not recorded",
                                "RecordTable.java",
                                "stream.raiseFloor(record.dot().seq());",
                                "")
                        .in(Bias.APART)
                        .without(DIGEST_DROPS)
                        .without(DIGEST_TELLS_ABSENT),
                Mutant.of(
                                "floor-ignored",
                                "a peer below the floor gets no full copy",
                                FULL_COPIES.file(),
                                FULL_COPIES.old(),
                                FULL_COPIES.replacement())
                        .in(Bias.APART)
                        .without(DIGEST_DROPS)
                        .without(DIGEST_TELLS_ABSENT),
                Mutant.of(
                                "absent-counts-as-missing",
                                "a digest round restores deleted records",
                                "Reconciler.java",
                                "} else if (mine.isLive() && isCovered(theirs.vector(), mine)) {",
                                "} else if (mine.isLive() && peer == null) {")
                        .also(
                                "Reconciler.java",
                                "boolean deletedHere = coverage.covers(other.name().key(), other.dot());",
                                "boolean deletedHere = peer == null;")
                        .in(Bias.APART)
                        .without(FULL_COPIES),
                Mutant.of(
                                "full-copy-drops-nothing",
                                "a full copy removes no record that the peer has deleted",
                                "PeerStreams.java",
                                "dropAbsent(part, from);",
                                "")
                        .in(Bias.APART)
                        .without(DIGEST_DROPS)
                        .without(DIGEST_TELLS_ABSENT),
                Mutant.of(
                                "deleted-comes-back",
                                "a live record is taken though it was deleted here",
                                "RecordMerger.java",
                                "if (Coverage.isDeleted(arriving, state.table().counterpart(arriving)) &&",
                                "if (arriving instanceof io.rollcall.replication.record.OverrideRecord && Coverage.isDeleted(arriving, state.table().counterpart(arriving)) &&")
                        .in(Bias.APART)
                        .without(DIGEST_DROPS)
                        .without(DIGEST_TELLS_ABSENT),
                Mutant.of(
                                "retired-not-covered",
                                "the writes of a retired incarnation count as new",
                                "Coverage.java",
                                "|| isRetired(dot.writer()) || copied",
                                "|| copied")
                        .also(
                                "Reconciler.java",
                                "theirs.covers(dot) || coverage.isRetired(dot.writer())",
                                "theirs.covers(dot)")
                        .also(
                                "PeerStreams.java",
                                "return part.upTo().covers(dot) || (retired != null && writer.incarnation() <= retired);",
                                "return part.upTo().covers(dot);")
                        .in(Bias.FORGOTTEN)
                        .without(
                                "AntiEntropy.java",
                                "if (comparing || link == null ||",
                                "if (replica != null || comparing || link == null ||")
                        .within(1_500),
                Mutant.of(
                                "drop-not-refuted",
                                "an instance that renews here is dropped because a peer lacks it",
                                "RecordMerger.java",
                                "if (before != null && isRenewedSinceRemoval(before.lease())) {",
                                "if (before != null && instance == null) {")
                        .in(Bias.BURIED_APART));
    }

    /** Renewals, homes and vouches. */
    private static List<Mutant> homes() {
        return List.of(
                Mutant.of(
                                "vouch-without-its-seq",
                                "a vouch renews an instance that its home has removed since",
                                "Vouches.java",
                                "if (seq <= reached) {",
                                "if (seq >= 0) {")
                        .in(Bias.NARROW),
                Mutant.of(
                                "relayed-beats-are-life",
                                "an old beat that is passed on makes a dead home younger",
                                "Vouches.java",
                                "if (!rising && !sender.equals(home)) {",
                                "if (now < 0) {")
                        .in(Bias.APART),
                Mutant.of(
                                "eviction-not-refuted",
                                "another node's wrong eviction removes an instance that renews here",
                                EVICTIONS_REFUTED.file(),
                                EVICTIONS_REFUTED.old(),
                                EVICTIONS_REFUTED.replacement())
                        .without(ANSWERS_MINDED),
                Mutant.of(
                                "forward-and-forget",
                                "the home's answer to a forwarded renewal is ignored",
                                ANSWERS_MINDED.file(),
                                ANSWERS_MINDED.old(),
                                ANSWERS_MINDED.replacement())
                        .without(EVICTIONS_REFUTED),
                Mutant.of(
                        "home-does-not-move",
                        "a node that takes an instance over names its former home",
                        "Version.java",
                        "tombstone, contentHash, newHome);",
                        "tombstone, contentHash, home);"),
                Mutant.of(
                                "forwarded-not-renewed",
                                "the home says that it renewed, and did not",
                                "TakeoverRules.java",
                                "if (ours && instance != null && identity.fenced() == null && state.leases().renew(instance.lease(), state.now())) {",
                                "if (ours && instance != null && identity.fenced() == null) {")
                        .without(EVICTIONS_REFUTED),
                Mutant.of(
                                "not-forwarded",
                                "a renewal at another node is not forwarded to the home",
                                "TakeoverRules.java",
                                "forwarder.accept(record);",
                                "")
                        .without(EVICTIONS_REFUTED),
                Mutant.of("never-evicted", "a home ends no lease", "Expiry.java", "parts.preservation.evict();", ""),
                Mutant.of(
                                "never-hidden",
                                "an instance without a vouch stays listed",
                                "VisibilityScan.java",
                                "if (state.now() > until) {",
                                "if (until < 0) {")
                        .also(
                                "VisibilityScan.java",
                                "if (scan == null && now > nextScan) {",
                                "if (scan == null && now < 0) {"),
                Mutant.of(
                        "removal-not-reported",
                        "the listener is not notified of a removal",
                        "LiveInstances.java",
                        "listener.changed(gone.deleted(wallMillis));",
                        ""));
    }

    /** Homes that neither answer nor refuse. */
    private static List<Mutant> silence() {
        return List.of(
                Mutant.of(
                                "silent-home-hidden",
                                "instances of a silent home go after their lease, though their clients wait",
                                "SilentHomes.java",
                                "return known != null && known.silence == Silence.HELD;",
                                "return false;")
                        .in(Bias.SILENT),
                Mutant.of(
                                "silent-home-held-for-ever",
                                "an instance that died with a silent home stays listed",
                                "SilentHomes.java",
                                "return vouches.vouchedAt(home) + limitNanos;",
                                "return vouches.vouchedAt(home) + 9 * limitNanos;")
                        .in(Bias.SILENT),
                Mutant.of(
                                "refusal-taken-for-silence",
                                "an instance that died with its home's process stays listed beyond its lease",
                                "PeerLinks.java",
                                "replica.peering().peerRefusedConnection(node);",
                                "")
                        .in(Bias.SILENT),
                Mutant.of(
                                "silence-not-sent-to-new-nodes",
                                "a node that starts while a home is silent hides its instances",
                                "ClusterStatus.java",
                                "silentHomes.reported(home, each.silence(), each.beat());",
                                "")
                        .in(Bias.SILENT));
    }

    /** Clocks, those of nodes and of clients. */
    private static List<Mutant> time() {
        return List.of(
                Mutant.of(
                        "pause-not-compensated",
                        "a node that stood still evicts on waking",
                        "ReplicaParts.java",
                        "LONGEST_TICK = Duration.ofMillis(1_500);",
                        "LONGEST_TICK = Duration.ofDays(1);"),
                Mutant.of(
                        "clock-believed",
                        "a stamp that is far ahead is not clamped, and wins for ever",
                        "RecordWriter.java",
                        "if (dirty <= now + state.settings().maxClockSkew().toMillis()) {",
                        "if (now > 0) {"),
                Mutant.of(
                        "life-not-raised",
                        "a registration with an unchanged timestamp is not newer than its cancel",
                        "RecordWriter.java",
                        "life = Math.max(life, old.life() + 1);",
                        "life = old.life();"));
    }

    /** Lives of a node. */
    private static List<Mutant> identity() {
        return List.of(
                Mutant.of(
                        "set-back-node-goes-on",
                        "a node that comes back with the name of its former life keeps it",
                        "NodeIdentity.java",
                        "(seq > written || knownBeat > beat)",
                        "seq < 0"),
                Mutant.of(
                        "ready-before-it-knows",
                        "a node serves before its first sync has ended",
                        "PeerReplicator.java",
                        "if (configured) { replica.peering().synced(false); }",
                        ""));
    }
}
