package io.rollcall.server.maintenance.rules;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.server.registry.selectors.TargetIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One node's maintenance rules, in both {@linkplain RuleTable tables}. Each change is in the node's lists when its method
 * returns. Times are milliseconds since the epoch.
 *
 * <p>Thread-safe. Changes take the replica's lock inside this object's monitor.
 */
public final class Rulebook {
    /** A whole table must fit into one message between peers. Its text has less than half of this size. */
    private static final long MAX_BYTES = 8 << 20;

    /** With a heap of 128 MiB, one namespace then has room for the ends of 6,000 hosts. */
    private static final int HEAP_PART = 20;

    /** For this time after the end of a rule, a request counts as a repetition of the one that ended it. */
    public static final Duration REPETITION = Duration.ofMinutes(10);

    /** The part of each limit that a write may fill. Known targets have a reserve, so a full table refuses only new ones. */
    private static final int KNOWN_PERCENT = 125;

    private static final int NEW_PERCENT = 100;
    private static final int NEARLY_FULL_PERCENT = 80;
    private static final int UNKNOWN_END_PERCENT = 50;

    private static final Duration UNUSED_KEPT = Duration.ofDays(7);

    /** Longer than the skew of clocks, so that an operator's later write wins against {@link #endUnused}. */
    private static final Duration SETTLED = Duration.ofHours(1);

    private final TableRows hosts;
    private final TableRows others;
    private final ActiveRules active;
    private volatile long bytes;

    /**
     * What an operator says about a rule.
     *
     * @param length null for no limit
     */
    public record Terms(String reason, @Nullable Duration length) {}

    public Rulebook(long heapBytes, ActiveRules.Lists lists) {
        long maxBytes = Math.min(MAX_BYTES, heapBytes / HEAP_PART);
        hosts = new TableRows(maxBytes);
        others = new TableRows(maxBytes);
        active = new ActiveRules(lists);
    }

    private TableRows rows(RuleTable table) {
        return table == RuleTable.HOSTS ? hosts : others;
    }

    public ActiveRules active() {
        return active;
    }

    /** The rules and ends with these conditions, in any namespace. */
    public synchronized List<MaintenanceRule> withConditionsOf(RuleTarget target) {
        return rows(RuleTable.of(target)).stream()
                .filter(row -> row.target().conditions().equals(target.conditions()))
                .toList();
    }

    /** Matches the instances whose rule has ended or expired after a time. */
    public synchronized TargetIndex endedAfter(long time) {
        return new TargetIndex(Stream.concat(hosts.stream(), others.stream())
                .filter(row -> row.table() == RuleTable.of(row.target()) && row.until() > time)
                .map(MaintenanceRule::target)
                .filter(target -> active.find(target).isEmpty())
                .toList());
    }

    /** The rows of both tables for some targets. */
    public synchronized List<MaintenanceRule> rowsFor(List<RuleTarget> targets) {
        return targets.stream()
                .flatMap(target -> Stream.of(hosts, others).flatMap(rows -> Stream.ofNullable(rows.get(target))))
                .toList();
    }

    /** Returns what was recorded with a rule or an end. A rule that began without instances, or by release 8's {@code drain --lasting}, has none. */
    public synchronized Optional<Baseline> baseline(MaintenanceRule rule) {
        return Optional.ofNullable(rule.notes() == null ? others.get(rule.target()) : rule)
                .filter(row -> row.stamp() == rule.stamp())
                .map(MaintenanceRule::notes)
                .map(MaintenanceRule.Notes::baseline)
                .filter(baseline -> !baseline.equals(Baseline.EMPTY));
    }

    /** Begins or replaces rules, and returns their rows. */
    public synchronized List<MaintenanceRule> begin(
            List<RuleTarget> targets, Terms terms, String author, Baseline baseline, long now)
            throws TableFullException {
        List<MaintenanceRule> written = new ArrayList<>();
        for (RuleTarget target : targets) {
            long stamp = nextStamp(target, now);
            long until = terms.length == null ? MaintenanceRule.FOREVER : stamp + terms.length.toMillis();
            written.addAll(rowsOf(new MaintenanceRule(target, stamp, until, author, terms.reason), baseline));
        }
        boolean isKnown =
                targets.stream().allMatch(target -> rows(RuleTable.of(target)).get(target) != null);
        for (RuleTable table : RuleTable.values()) {
            List<MaintenanceRule> added =
                    written.stream().filter(row -> row.table() == table).toList();
            int percent = isKnown ? KNOWN_PERCENT : NEW_PERCENT;
            if (table == RuleTable.MAINTENANCE
                    && others.exceededBy(added, percent).isPresent()) {
                dropBaselines(row -> !row.isActive(now) && !targets.contains(row.target()));
            }
            Optional<String> full = rows(table).exceededBy(added, percent);
            if (full.isPresent()) {
                throw new TableFullException(table, full.get());
            }
        }
        merge(written, now);
        return written;
    }

    /** Each node writes the same row for this, and any later write of an operator wins against it. */
    private void dropBaselines(Predicate<MaintenanceRule> isUnneeded) {
        others.stream()
                .filter(row -> isUnneeded.test(row) && baseline(row).isPresent())
                .toList()
                .forEach(row -> others.merge(row.with(row.stamp() + 1, new MaintenanceRule.Notes(Baseline.EMPTY, 0))));
    }

    /** Names the owners, such as "namespace dev", whose rules nearly fill their part of a table. */
    public synchronized List<String> nearlyFull(Predicate<RuleTarget> isVisible) {
        return Stream.of(hosts, others)
                .flatMap(rows -> rows.filledBeyond(NEARLY_FULL_PERCENT, isVisible))
                .distinct()
                .toList();
    }

    /** Ends rules, and returns the rows that say so. Such an end has no baseline. */
    public List<MaintenanceRule> end(List<RuleTarget> targets, long now) {
        return end(targets, Baseline.EMPTY, now);
    }

    /** An unknown host gets a row too while there is room, because a node beyond a partition may have its rule. */
    public synchronized List<MaintenanceRule> end(List<RuleTarget> targets, Baseline baseline, long now) {
        List<MaintenanceRule> written = new ArrayList<>();
        for (RuleTarget target : targets) {
            MaintenanceRule stored = rows(RuleTable.of(target)).get(target);
            long stamp = nextStamp(target, now);
            var end = new MaintenanceRule(target, stamp, stored == null || stored.until() == 0 ? 0 : stamp, "", "");
            if (stored != null
                    || (target.isWholeHost()
                            && hosts.exceededBy(List.of(end), UNKNOWN_END_PERCENT)
                                    .isEmpty())) {
                for (MaintenanceRule row : rowsOf(end, baseline)) {
                    rows(row.table()).merge(row);
                    written.add(row);
                }
            }
        }
        refresh(now);
        return written;
    }

    /** The equal stamp ties a host's baseline to its rule, which release 8's {@code drain --lasting} may write alone. */
    private List<MaintenanceRule> rowsOf(MaintenanceRule rule, Baseline baseline) {
        RuleTarget target = rule.target();
        MaintenanceRule noted = rule.with(rule.stamp(), new MaintenanceRule.Notes(baseline.within(target), 0));
        if (!target.isWholeHost()) {
            return List.of(noted);
        }
        return baseline.equals(Baseline.EMPTY) && others.get(target) == null ? List.of(rule) : List.of(rule, noted);
    }

    private long nextStamp(RuleTarget target, long now) {
        return rowsFor(List.of(target)).stream()
                .mapToLong(row -> row.stamp() + 1)
                .reduce(now, Math::max);
    }

    /**
     * Ends the rows that have been unused for seven days: rules for an id that no instance has, and baselines of hosts
     * without a rule. The row itself keeps the start of that time, so restarts do not reset it. Also drops the baselines
     * that no repetition needs any more. Call it only while this
     * node reaches all peers.
     */
    public synchronized void endUnused(Predicate<InstanceKey> isRegistered, long now) {
        for (MaintenanceRule row : others.stream()
                .filter(each -> each.isActive(now) && now - each.stamp() > SETTLED.toMillis())
                .toList()) {
            RuleTarget target = row.target();
            MaintenanceRule.Notes notes = Objects.requireNonNull(row.notes());
            boolean isUsed = target.isWholeHost()
                    ? active.find(target).isPresent()
                    : target.instance().map(isRegistered::test).orElse(true);
            if (isUsed != (notes.unusedSince() == 0)) {
                others.merge(row.with(row.stamp() + 1, new MaintenanceRule.Notes(notes.baseline(), isUsed ? 0 : now)));
            } else if (!isUsed && now - notes.unusedSince() >= UNUSED_KEPT.toMillis()) {
                others.merge(new MaintenanceRule(target, now, now, "", "")
                        .with(now, new MaintenanceRule.Notes(Baseline.EMPTY, 0)));
            }
        }
        dropBaselines(row -> row.isEnd() && now - row.stamp() >= REPETITION.toMillis());
        refresh(now);
    }

    public synchronized void merge(List<MaintenanceRule> received, long now) {
        received.forEach(row -> rows(row.table()).merge(row));
        refresh(now);
    }

    /** Ends the rules whose time is over, and updates the lists. Must be called once a second while there are rows. */
    public synchronized void refresh(long now) {
        Map<RuleTarget, MaintenanceRule> next = new LinkedHashMap<>();
        for (RuleTable table : RuleTable.values()) {
            rows(table).removeObsolete(now);
            rows(table).stream()
                    .filter(row -> row.isActive(now) && RuleTable.of(row.target()) == table)
                    .forEach(row -> next.put(row.target(), row));
        }
        // A rule whose time is over keeps its row, so the number of active rules counts too.
        active.replace(
                next,
                hosts.knownChecksum()
                        + next.keySet().stream().filter(RuleTarget::isWholeHost).count(),
                now);
        bytes = hosts.bytes() + others.bytes() + active.bytes();
    }

    /** Declares that the node has answered no read yet. See {@link ActiveRules#activation}. */
    public synchronized void precedeReads() {
        active.precedeReads();
    }

    public synchronized RuleRows all(RuleTable table) {
        return new RuleRows(checksum(table), rows(table).stream().toList());
    }

    public synchronized long checksum(RuleTable table) {
        return rows(table).checksum();
    }

    /** The estimated heap; 0 without rows. Takes no lock. */
    public long bytes() {
        return bytes;
    }
}
