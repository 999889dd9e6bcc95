package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.InstanceFacts;
import io.rollcall.server.cli.remote.NodeClient;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall get}: shows one instance. */
public record GetCommand() implements Command {
    @Override
    public CommandSpec spec() {
        return InstanceClient.addOptions(
                Options.command("get", "Shows an instance: status, address, lease, metadata."));
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        InstanceClient instance = InstanceClient.of(parsed, NodeClient.TIMEOUT);
        if (parsed.hasMatchedOption(NodeClient.JSON)) {
            console.out().println(instance.ask("GET", "").toPrettyString());
            return 0;
        }
        InstanceFacts facts = InstanceFacts.ask(instance);
        PrintWriter out = console.out();
        out.println(instance.name());
        line(out, "status", PrintedText.status(facts.status()) + whose(facts));
        line(out, "address", address(facts.listed()));
        line(
                out,
                "registered",
                PrintedText.time(Duration.between(
                                facts.registeredAt(), console.wall().instant()))
                        + " ago");
        line(out, "lease", lease(facts));
        InstanceFacts.text(facts.document().path("check"), "says").ifPresent(says -> line(out, "check", says));
        facts.listed()
                .path("metadata")
                .properties()
                .forEach(entry -> line(
                        out,
                        "metadata",
                        PrintedText.printable(
                                entry.getKey() + "=" + entry.getValue().asText())));
        return 0;
    }

    private static void line(PrintWriter out, String name, String value) {
        out.printf("  %-10s  %s%n", name, value);
    }

    private static String whose(InstanceFacts facts) {
        return facts.override()
                .map(status -> ": an operator set " + PrintedText.words(status) + ", the instance says "
                        + PrintedText.words(facts.ownStatus()))
                .orElse("");
    }

    private static String address(JsonNode listed) {
        return PrintedText.printable(listed.path("hostName").asText() + ", "
                + listed.path("ipAddr").asText()
                + (listed.path("port").isNull()
                        ? ""
                        : ", port " + listed.path("port").asText())
                + (listed.path("securePort").isNull()
                        ? ""
                        : ", secure port " + listed.path("securePort").asText()));
    }

    private static String lease(InstanceFacts facts) {
        if (facts.isPersistent()) {
            return "none: a persistent entry stays until somebody removes it";
        }
        if (facts.vouchedBy().isPresent() && !facts.isHeld()) {
            return "kept by node " + facts.vouchedBy().get() + ", which listed it "
                    + PrintedText.time(facts.sinceRenewal()) + " ago";
        }
        String renewed = "renewed " + PrintedText.time(facts.sinceRenewal()) + " ago, ";
        return renewed
                + (facts.isHeld()
                        ? "expired, and held by self-preservation"
                        : "ends in " + PrintedText.time(facts.leaseLeft()));
    }
}
