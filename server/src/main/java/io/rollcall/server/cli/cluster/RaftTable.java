package io.rollcall.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.InstanceFacts;
import java.io.PrintWriter;
import java.util.Optional;
import picocli.CommandLine.Help.Ansi.Style;

/** The answer of {@code GET /api/v1/raft} for a terminal. Nodes of earlier releases lack some of the fields. */
record RaftTable(JsonNode status) {
    private static final String UNKNOWN = "-";

    void print(PrintWriter out) {
        out.println(PrintedText.printable(summary()));
        InstanceFacts.text(status, "why").ifPresent(why -> out.println("Reason: " + why));
        InstanceFacts.text(status, "staleBecause").ifPresent(why -> out.println("Its entries may be old: " + why));
        for (JsonNode member : status.path("members")) {
            if (member.path("comparison").asText().equals("DIFFERENT")) {
                out.println(PrintedText.printable("Its entries differ from those of "
                        + member.path("name").asText() + "."));
            }
        }
        if (status.at("/disk/nearlyFull").asBoolean()) {
            out.println("Its disk is nearly full, so it refuses persistent writes.");
        }
        if (!status.path("members").isEmpty()) {
            TextTable table = new TextTable("MEMBER", "ADDRESS", "ROLE", "REACHABLE", "LAG");
            status.path("members").forEach(member -> add(member, table));
            out.println();
            table.print(out);
        }
    }

    private String summary() {
        String node = "Node " + status.path("self").asText();
        String state = status.path("state").asText();
        return switch (state) {
            case "NONE" -> "This node stores no persistent entries.";
            case "ASLEEP" -> node + " has no persistent entries. Raft starts with the first one.";
            case "RUNNING" ->
                node + (leader().isEmpty() ? " knows no leader." : " runs, and " + leader() + " leads.")
                        + " Persistent entries: " + status.path("entries").asLong() + ".";
            default -> node + " is in the state " + PrintedText.words(state) + ".";
        };
    }

    private String leader() {
        return status.path("leader").asText("");
    }

    private void add(JsonNode member, TextTable table) {
        String name = member.path("name").asText();
        String role = member.path("role").asText(name.equals(leader()) ? "LEADER" : UNKNOWN);
        table.add(
                PrintedText.of(name),
                PrintedText.of(member.path("address").asText(UNKNOWN)),
                PrintedText.of(PrintedText.words(role)),
                reachable(member.path("reachable")),
                PrintedText.of(member.path("lag").asText(UNKNOWN)));
    }

    private static PrintedText reachable(JsonNode reachable) {
        if (!reachable.isBoolean()) {
            return PrintedText.of(UNKNOWN);
        }
        return reachable.asBoolean() ? PrintedText.of("yes") : new PrintedText("no", Optional.of(Style.fg_red));
    }
}
