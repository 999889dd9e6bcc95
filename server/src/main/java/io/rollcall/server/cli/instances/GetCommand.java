package io.rollcall.server.cli.instances;

import io.rollcall.client.model.Destination;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.MaintenanceNotes;
import io.rollcall.server.diagnosis.why.InstanceFacts;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;

@Command(name = "get", description = "Shows an instance's status, address, lease, metadata and health check.")
public final class GetCommand extends InstanceCommand {
    @Override
    public int run(Console console) {
        InstanceClient instance = connect(console);
        if (json.isWanted()) {
            console.printJson(instance.ask("GET", ""));
            return 0;
        }
        InstanceFacts facts = instance.factsWithCheck();
        PrintWriter out = console.out();
        out.println(instance.name());
        String status = facts.listed().skipped()
                ? ListedInstance.SKIPPED
                : facts.document().status();
        line(out, "status", PrintedText.status(status) + whose(facts));
        MaintenanceNotes.of(instance.node())
                .filter(MaintenanceNotes.covering(List.of(facts.listed())))
                .rules()
                .forEach(rule -> line(out, "rule", rule.describe()));
        line(out, "address", address(facts.listed()));
        line(out, "registered", facts.registeredWhen(console.wall().instant()));
        line(out, "lease", lease(facts));
        facts.check().ifPresent(says -> line(out, "check", says));
        facts.listed().metadata().forEach((key, value) -> line(out, "metadata", Words.printable(key + "=" + value)));
        facts.listed()
                .values()
                .forEach(set -> line(
                        out,
                        "set",
                        Words.printable((set.name().equals(Destination.OPERATOR_WEIGHT) ? "weight " : set.name() + "=")
                                + set.value()
                                + (set.by().isEmpty() ? "" : ", by " + set.by()))));
        return 0;
    }

    private static void line(PrintWriter out, String name, String value) {
        out.printf("  %-10s  %s%n", name, value);
    }

    private static String whose(InstanceFacts facts) {
        return facts.override()
                .map(status -> ": an operator set " + Words.words(status) + ", the instance says "
                        + Words.words(facts.document().stated()))
                .orElse("");
    }

    private static String address(ListedInstance listed) {
        return Words.printable(listed.hostName() + ", " + listed.ipAddr()
                + (listed.port() == null ? "" : ", port " + listed.port())
                + (listed.securePort() == null ? "" : ", secure port " + listed.securePort()));
    }

    private static String lease(InstanceFacts facts) {
        if (facts.listed().isPersistent()) {
            return "none: a persistent entry stays until it is deregistered";
        }
        if (!facts.listed().hasLease()) {
            return "kept by a remote";
        }
        if (facts.listed().remembered()) {
            return "none: " + facts.whyRemembered();
        }
        String hold = facts.listed().holdReason();
        if (hold != null && HoldReason.named(hold) != HoldReason.EXPIRED) {
            return "held, because the instance seems dead; rollcall why gives the evidence";
        }
        if (facts.vouchedBy().isPresent()) {
            return facts.listed().held()
                    ? "expired, and held by node " + facts.vouchedBy().get()
                    : "kept by node " + facts.vouchedBy().get() + ", which listed it "
                            + Words.time(facts.listed().sinceRenewal()) + " ago";
        }
        String renewed = "last heartbeat " + Words.time(facts.listed().sinceRenewal()) + " ago, ";
        return renewed
                + (facts.listed().held()
                        ? "expired, and held by self-preservation"
                        : "expires in " + Words.time(facts.listed().leaseLeft()));
    }
}
