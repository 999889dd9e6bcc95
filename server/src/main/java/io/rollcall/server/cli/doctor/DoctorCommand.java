package io.rollcall.server.cli.doctor;

import ch.qos.logback.classic.Level;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.NodeAccess;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.serve.GivenSettings;
import io.rollcall.server.cli.serve.NodeProcess;
import io.rollcall.server.platform.config.CommandVariable;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.protocol.Finding;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall doctor}: finds what keeps a node or a cluster from working. */
public record DoctorCommand(Map<String, String> environment) implements Command {
    private static final int PROBLEMS = 1;

    @Override
    public CommandSpec spec() {
        CommandSpec spec = GivenSettings.command(
                "doctor",
                "Finds what keeps a node or a cluster from working, and the line to change. Takes the settings of the"
                        + " node, as rollcall serve does. Changes nothing.",
                Set.of());
        NodeAccess.addOptions(spec)
                .addOption(Options.text(
                        NodeClient.AT,
                        "URL",
                        "Running nodes to ask and compare, with commas between. Default: "
                                + CommandVariable.AT.variable() + ", or none."))
                .addOption(NodeClient.json());
        Options.exitCodes(spec, "no problem", "problems", "could not look, or an argument is wrong");
        return spec;
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        List<Finding> found = new ArrayList<>();
        Config config = Config.of(Map.of());
        try {
            config = GivenSettings.of(parsed, environment).config();
        } catch (InvalidConfigException wrong) {
            found.add(Finding.problem(String.valueOf(wrong.getMessage())));
        }
        // The findings say the same as warnings in the log of a starting node.
        NodeProcess.setLogLevel(Logger.ROOT_LOGGER_NAME, Level.ERROR);
        Doctor doctor = new Doctor(config, console.wall(), new SecureRandom());
        boolean asksNodes = Options.given(parsed, CommandVariable.AT).isPresent();
        if (found.isEmpty() && (!asksNodes || isConfigured(config))) {
            found.addAll(doctor.examineConfig());
        }
        if (asksNodes) {
            found.addAll(examineNodes(doctor, NodeClient.of(parsed, NodeClient.TIMEOUT), console));
        }
        print(found, parsed.hasMatchedOption(NodeClient.JSON), console);
        return found.stream().anyMatch(DoctorCommand::isProblem) ? PROBLEMS : 0;
    }

    /** Whether this machine has settings of a node. An operator may call from another one. */
    private static boolean isConfigured(Config config) {
        return config.keys().stream()
                .anyMatch(key -> !config.setting(key).source().equals("default"));
    }

    private static boolean isProblem(Finding finding) {
        return finding.result() == Finding.Result.PROBLEM;
    }

    private static List<Finding> examineNodes(Doctor doctor, NodeClient nodes, Console console) {
        List<Finding> found = new ArrayList<>();
        List<NodeReport> reports = new ArrayList<>();
        List<ClockReading> clocks = new ArrayList<>();
        for (NodeClient node : nodes.each()) {
            try {
                reports.add(new NodeReport(
                        node.toString(),
                        node.ask("GET", "cluster"),
                        node.ask("GET", "protection"),
                        node.ask("GET", "raft")));
                clocks.add(node.clock(console.wall()));
            } catch (CommandFailedException failed) {
                if (failed.exitCode() == CommandFailedException.REFUSED) {
                    throw new CommandFailedException(failed.getMessage());
                }
                found.add(Finding.problem(failed.getMessage(), "start that node, or correct --at"));
            }
        }
        found.addAll(doctor.examineNodes(reports, clocks));
        return found;
    }

    private static void print(List<Finding> found, boolean json, Console console) {
        if (json) {
            ObjectNode document = new ObjectMapper().createObjectNode();
            document.put(
                    "problems", found.stream().filter(DoctorCommand::isProblem).count());
            var findings = document.putArray("findings");
            for (Finding finding : found) {
                findings.addObject()
                        .put("result", word(finding))
                        .put("what", finding.what())
                        .put("change", finding.change().isEmpty() ? null : finding.change());
            }
            console.out().println(document.toPrettyString());
            return;
        }
        for (Finding finding : found) {
            PrintedText result = new PrintedText(
                    String.format("%-8s", word(finding)),
                    isProblem(finding) ? Optional.of(Style.fg_red) : Optional.empty());
            console.out().println(result + PrintedText.printable(finding.what()));
            if (!finding.change().isEmpty()) {
                console.out().println("        " + PrintedText.printable(finding.change()));
            }
        }
    }

    private static String word(Finding finding) {
        return finding.result().name().toLowerCase(Locale.ROOT);
    }
}
