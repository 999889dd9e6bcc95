package io.rollcall.server.cli.doctor;

import ch.qos.logback.classic.Level;
import io.rollcall.server.api.AddressesDocument;
import io.rollcall.server.api.Documents;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.AccessOptions;
import io.rollcall.server.cli.remote.ClockReading;
import io.rollcall.server.cli.remote.MaintenanceNotes;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.serve.NodeProcess;
import io.rollcall.server.cli.serve.SettingsCommand;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.outages.VerdictDocument;
import io.rollcall.server.platform.config.CommandVariable;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.logging.Words;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "doctor",
        exitCodeList = {
            "0:no problem",
            "1:a problem was found; notes do not count",
            "2:the checks could not run, or an argument is wrong"
        },
        description = {
            "Diagnoses a node or a cluster, and prints the setting to change.",
            "With the options of rollcall serve, it checks files, ports, certificates, memory and peers. With "
                    + "--at, it compares the clocks, settings, accounts and instances of running nodes. It changes nothing."
        })
public final class DoctorCommand extends SettingsCommand {
    private static final int PROBLEMS = 1;

    @Mixin
    private final AccessOptions access = new AccessOptions();

    @Option(
            names = "--at",
            paramLabel = "URL",
            description = "Comma-separated nodes to check and compare. Default: ROLLCALL_AT, or none.")
    private @Nullable String urls;

    @Mixin
    private final JsonOption json = new JsonOption();

    record Result(long problems, List<Line> findings) {}

    record Line(String result, String what, @Nullable String change) {}

    @Override
    public int run(Console console) {
        List<Finding> found = new ArrayList<>();
        Config config = Config.of(Map.of());
        try {
            config = settings(console).config();
        } catch (InvalidConfigException wrong) {
            found.add(Finding.problem(String.valueOf(wrong.getMessage())));
        }
        // The findings say the same as warnings in the log of a starting node.
        NodeProcess.setLogLevel(Logger.ROOT_LOGGER_NAME, Level.ERROR);
        Doctor doctor = new Doctor(config, console.wall(), new SecureRandom());
        Optional<OptionValue> at = OptionValue.of(urls, CommandVariable.AT, console);
        if (found.isEmpty() && (at.isEmpty() || isConfigured(config))) {
            found.addAll(doctor.examineConfig());
            if (at.isEmpty()) {
                found.addAll(new OwnNodeCheck(config, () -> access.open(console)).run());
            }
        }
        if (at.isPresent()) {
            found.addAll(
                    examineNodes(doctor, NodeClient.of(access.open(console), at.get(), NodeClient.TIMEOUT), console));
        }
        print(found.stream().distinct().toList(), console);
        return found.stream().anyMatch(Finding::isProblem) ? PROBLEMS : 0;
    }

    /** Whether this machine has settings of a node. An operator may call from another one. */
    private static boolean isConfigured(Config config) {
        return config.keys().stream()
                .anyMatch(key -> !config.setting(key).source().equals("default"));
    }

    private static List<Finding> examineNodes(Doctor doctor, NodeClient nodes, Console console) {
        List<Finding> found = new ArrayList<>();
        List<RunningNode> reports = new ArrayList<>();
        List<ClockReading> clocks = new ArrayList<>();
        List<AddressesDocument> addresses = new ArrayList<>();
        List<VerdictDocument> inTrouble = new ArrayList<>();
        Set<Finding> maintenance = new LinkedHashSet<>();
        SortedMap<String, NodeClient> ready = new TreeMap<>();
        Consumer<String> unanswered = why -> found.add(Finding.problem(why, "start that node, or correct --at"));
        for (NodeClient node : nodes.eachAlive(unanswered)) {
            try {
                RunningNode running = RunningNode.ask(node);
                reports.add(running);
                node.findIfServed("addresses", AddressesDocument.class).ifPresent(addresses::add);
                node.findIfServed("verdicts/trouble", VerdictDocument.Listing.class)
                        .ifPresent(listing -> inTrouble.addAll(listing.applications()));
                MaintenanceNotes rules = MaintenanceNotes.ofAllNamespaces(node);
                rules.problems().forEach(problem -> maintenance.add(Finding.problem(problem)));
                maintenance.addAll(rules.describe(Finding::note));
                clocks.add(ClockReading.of(node.http(), node.addresses().get(0), console.wall()));
                if (running.cluster().ready()) {
                    ready.putIfAbsent(running.name(), node);
                }
            } catch (CommandFailedException failed) {
                if (failed.exitCode() == CommandFailedException.REFUSED) {
                    throw new CommandFailedException(failed.getMessage());
                }
                unanswered.accept(failed.getMessage());
            }
        }
        found.addAll(doctor.examineNodes(new ClusterCheck(reports, addresses), clocks));
        found.addAll(new ListCheck(ready, console::sleep).run());
        found.addAll(new ApplicationCheck(inTrouble).run());
        found.addAll(maintenance);
        return found;
    }

    private void print(List<Finding> found, Console console) {
        if (json.isWanted()) {
            List<Line> lines = found.stream()
                    .map(each -> new Line(word(each), each.what(), Documents.textOrNull(each.change())))
                    .toList();
            console.printJson(
                    new Result(found.stream().filter(Finding::isProblem).count(), lines));
            return;
        }
        for (Finding finding : found) {
            PrintedText result = new PrintedText(
                    String.format("%-8s", word(finding)),
                    finding.isProblem() ? Optional.of(Style.fg_red) : Optional.empty());
            console.out().println(result + Words.printable(finding.what()));
            if (!finding.change().isEmpty()) {
                console.out().println("        " + Words.printable(finding.change()));
            }
        }
    }

    private static String word(Finding finding) {
        return finding.result().name().toLowerCase(Locale.ROOT);
    }
}
