package io.rollcall.server.maintenance.rules;

import io.rollcall.client.wire.Namespace;
import io.rollcall.client.wire.Sha256;
import io.rollcall.server.registry.selectors.EncodedWords;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One row of a table: a maintenance rule, or its end. Times are milliseconds since the epoch.
 *
 * @param stamp when it was written. Of two rows with the same target, the later one wins
 * @param until when the rule ends; not after the stamp for an end, and 0 if that end knew of no rule
 * @param notes null in {@link RuleTable#HOSTS}
 * @param laterWords the words that a later release has added. They stay, because the checksums of files and peers cover them
 */
public record MaintenanceRule(
        RuleTarget target,
        long stamp,
        long until,
        String author,
        String reason,
        @Nullable Notes notes,
        List<String> laterWords) {
    public static final long FOREVER = Long.MAX_VALUE;
    public static final int MAX_REASON = 200;

    /** At equal stamps, a rule wins against an end. */
    static final Comparator<MaintenanceRule> NEWEST_LAST = Comparator.comparingLong(MaintenanceRule::stamp)
            .thenComparingLong(MaintenanceRule::until)
            .thenComparing(MaintenanceRule::author)
            .thenComparing(MaintenanceRule::reason)
            .thenComparing((one, other) -> one.equals(other) ? 0 : one.line().compareTo(other.line()));

    /** The heap of a row with its entries in the table, without the characters. */
    private static final int BYTES = 350;

    /** The same for each application of its baseline. */
    private static final int APPLICATION_BYTES = 60;

    private static final int PROCESS_BYTES = 32;

    private static final int HOST_WORDS = 6;

    /**
     * The two further words of a row in {@link RuleTable#MAINTENANCE}.
     *
     * @param unusedSince see {@link Rulebook#endUnused}; 0 while the row is in use
     */
    public record Notes(Baseline baseline, long unusedSince) {}

    public MaintenanceRule {
        laterWords = List.copyOf(laterWords);
    }

    /** Creates a row of {@link RuleTable#HOSTS}. */
    public MaintenanceRule(RuleTarget target, long stamp, long until, String author, String reason) {
        this(target, stamp, until, author, reason, null, List.of());
    }

    /** Returns this row for {@link RuleTable#MAINTENANCE}. */
    MaintenanceRule with(long newStamp, Notes newNotes) {
        return new MaintenanceRule(target, newStamp, until, author, reason, newNotes, laterWords);
    }

    public RuleTable table() {
        return notes == null ? RuleTable.HOSTS : RuleTable.MAINTENANCE;
    }

    /** The login that has set the rule; empty if the node had no logins. */
    public String login() {
        return loginOf(author);
    }

    /** Omits the address from an author, because the jobs of one pipeline may run on different machines. */
    public static String loginOf(String author) {
        return author.substring(0, Math.max(0, author.lastIndexOf(" at ")));
    }

    /** Whether only a command ends the rule, and it is no standby. A standby is selected by metadata, such as a colour. */
    public boolean mayBeForgotten() {
        Set<String> names = target.conditions().keySet();
        boolean isStandby = names.stream().anyMatch(name -> name.startsWith(RuleTarget.METADATA))
                && !names.contains(RuleTarget.HOST)
                && !names.contains(RuleTarget.ID);
        return until == FOREVER && !isStandby;
    }

    public boolean isEnd() {
        return until <= stamp;
    }

    public boolean isActive(long now) {
        return until > Math.max(stamp, now);
    }

    boolean isObsolete(long now) {
        return now - table().endKeptMillis > Math.max(stamp, until);
    }

    long bytes() {
        long applications = notes == null ? 0 : notes.baseline.byApplication().size();
        long processes = notes == null ? 0 : notes.baseline.processCount();
        return BYTES + APPLICATION_BYTES * applications + PROCESS_BYTES * processes + 2L * line().length();
    }

    long hash() {
        return hash(line());
    }

    static long hash(String text) {
        return ByteBuffer.wrap(Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    /** The form in files and messages. */
    String line() {
        String selector = notes == null ? target.host() : target.conditionsText();
        List<Object> words = new ArrayList<>(List.of(selector, target.namespace(), stamp, until, author, reason));
        if (notes != null) {
            words.add(notes.baseline.text());
            words.add(notes.unusedSince);
            notes.baseline.processesText().ifPresent(words::add);
        }
        words.addAll(laterWords);
        return EncodedWords.join(words.stream());
    }

    /** Throws IllegalArgumentException for a malformed line. */
    static MaintenanceRule parse(RuleTable table, String line) {
        List<String> words = EncodedWords.split(line);
        boolean isHost = table == RuleTable.HOSTS;
        int known = isHost ? HOST_WORDS : HOST_WORDS + 2;
        if (words.size() < known || !(words.get(1).equals(RuleTarget.ALL) || Namespace.isName(words.get(1)))) {
            throw new IllegalArgumentException("a line is no rule");
        }
        Optional<String> processes =
                words.stream().skip(known).findFirst().filter(word -> !isHost && word.startsWith(Baseline.PROCESSES));
        return new MaintenanceRule(
                isHost ? new RuleTarget(words.get(0), words.get(1)) : RuleTarget.parse(words.get(0), words.get(1)),
                Long.parseLong(words.get(2)),
                Long.parseLong(words.get(3)),
                words.get(4),
                words.get(5),
                isHost ? null : new Notes(Baseline.parse(words.get(6), processes), Long.parseLong(words.get(7))),
                words.subList(known + (processes.isPresent() ? 1 : 0), words.size()));
    }
}
