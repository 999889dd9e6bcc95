package io.rollcall.server.cli.cluster;

import io.rollcall.server.api.RaftDocument;
import io.rollcall.server.api.RaftDocument.Member;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.diagnosis.findings.RaftRules;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi.Style;

/** The state of a Raft group for a terminal. */
record RaftTable(RaftDocument status) {
    private static final String UNKNOWN = "-";

    void print(PrintWriter out) {
        out.println(Words.printable(summary()));
        if (status.why() != null && RaftRules.refusedWrites(status).isEmpty()) {
            out.println("Reason: " + Words.printable(status.why()));
        }
        RaftRules.of(status).forEach(finding -> out.println(Words.printable(finding.what())));
        if (!status.members().isEmpty()) {
            TextTable table = new TextTable("MEMBER", "ADDRESS", "ROLE", "REACHABLE", "LAG");
            status.members().forEach(member -> add(member, table));
            out.println();
            table.print(out);
        }
    }

    private String summary() {
        String node = "Node " + status.self();
        return switch (status.state()) {
            case "NONE" -> "This node stores no persistent entries.";
            case "ASLEEP" -> node + " has no persistent entries. Raft starts with the first one.";
            case "RUNNING" ->
                node + (status.leader() == null ? " knows no leader." : " runs, and " + status.leader() + " leads.")
                        + " Persistent entries: " + status.entries() + ".";
            default -> node + " is in the state " + Words.words(status.state()) + ".";
        };
    }

    private void add(Member member, TextTable table) {
        String role = Objects.toString(member.role(), member.name().equals(status.leader()) ? "LEADER" : UNKNOWN);
        table.add(
                PrintedText.of(member.name()),
                PrintedText.of(Objects.toString(member.address(), UNKNOWN)),
                PrintedText.of(Words.words(role)),
                reachable(member.reachable()),
                PrintedText.of(Objects.toString(member.lag(), UNKNOWN)));
    }

    private static PrintedText reachable(@Nullable Boolean reachable) {
        if (reachable == null) {
            return PrintedText.of(UNKNOWN);
        }
        return reachable ? PrintedText.of("yes") : new PrintedText("no", Optional.of(Style.fg_red));
    }
}
