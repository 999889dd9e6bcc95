package io.rollcall.server.cli.instances;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.SelectionDocument.Located;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument.Row;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument.Step;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The preview or the result of a change of a host, in words.
 *
 * @param action {@code drain} or {@code undrain}
 */
record HostReport(String action, HostChangeDocument document) {
    private static final int MAX_NAMES = 10;

    void printPreview(PrintWriter out, Namespace namespace) {
        TextTable table = new TextTable("APPLICATION", "INSTANCE", "STATUS", "ADDRESS", "CHANGE");
        for (Row row : document.instances()) {
            table.add(InstanceCells.row(row.instance(), namespace, change(row)));
        }
        if (!document.instances().isEmpty()) {
            table.print(out);
        }
        int unlisted = document.steps().values().stream().reduce(0, Integer::sum)
                - document.instances().size();
        if (unlisted > 0) {
            out.println("The table omits " + instances(unlisted) + ". In all, the " + action + " changes "
                    + instances(document.count(Step.CHANGE)) + ".");
        }
        if (!document.lastOf().isEmpty()) {
            out.println(Words.printable(
                    "This takes the last living instance of " + String.join(", ", document.lastOf()) + "."));
        }
    }

    /** Describes what happens to an instance. A step that only newer nodes know is shown by its name. */
    private String change(Row row) {
        return Stream.of(Step.values())
                .filter(row::has)
                .findFirst()
                .map(step -> step == Step.ALREADY && row.remains()
                        ? "none: keeps a lasting drain"
                        : change(step, row.instance()))
                .orElse(Words.words(row.step()));
    }

    private String change(Step step, Located instance) {
        String override = instance.overriddenStatus();
        return switch (step) {
            case CHANGE ->
                "UP".equals(override) && !changesLasting() ? "drain, which replaces its override up" : action;
            case ALREADY -> action.equals("undrain") ? "none: not drained at this node" : "none: already drained";
            case OTHER_OVERRIDE -> "none: keeps its override " + Words.words(String.valueOf(override));
            case FORBIDDEN -> "none: this login may not change it";
            case OTHER_NAMESPACE -> "none: in another namespace";
            case OTHER_NAME -> "none: registered as " + instance.host();
            case REMOTE -> "none: belongs to another registry";
            case GONE, FAILED -> Words.words(step.name());
        };
    }

    private boolean changesLasting() {
        return document.lasting() != null && !document.lasting().namespaces().isEmpty();
    }

    void printResult(PrintWriter out) {
        out.println(Words.printable("The " + action + " has changed " + instances(document.count(Step.CHANGE)) + " on "
                + document.host() + "."));
        if (changesLasting()) {
            out.println(
                    action.equals("drain")
                            ? "The drain lasts through a reboot, and covers instances that register later."
                            : "The lasting drain has ended.");
        }
        for (Row row : document.instances()) {
            Located instance = row.instance();
            String name = instance.app() + " " + instance.id();
            if (row.problem() != null) {
                out.println(Words.printable(name + " has failed: " + row.problem()));
            } else if (row.has(Step.CHANGE)
                    && action.equals("undrain")
                    && instance.overriddenStatus() == null
                    && !instance.status().equals("UP")) {
                out.println(Words.printable(name + " is " + Words.words(instance.status()) + " without an override."));
            }
        }
    }

    /**
     * Returns warnings about the instances that need the change but do not get it, with advice on how to include them.
     */
    List<String> warnings() {
        List<String> lines = new ArrayList<>();
        int omitted = document.remaining() - document.count(Step.FAILED);
        if (omitted > 0) {
            lines.add("the " + action + " leaves out " + instances(omitted));
        }
        remaining(Step.OTHER_NAMESPACE, Located::namespace)
                .ifPresent(names -> lines.add("add --all-namespaces for the instances in " + names));
        remaining(Step.OTHER_NAME, Located::host)
                .ifPresent(
                        names -> lines.add("use --host with these names too, if they are the same machine: " + names));
        remaining(Step.FORBIDDEN, Located::app).ifPresent(names -> lines.add("use a login that may change " + names));
        remaining(Step.REMOTE, Located::namespace)
                .ifPresent(names ->
                        lines.add(action + " the host at these remotes too, if it is the same machine: " + names));
        hiddenNamespaces().ifPresent(lines::add);
        HostChangeDocument.Lasting lasting = document.lasting();
        if (lasting != null) {
            lines.addAll(lasting.warnings());
            lasting.staying()
                    .forEach(drain -> lines.add("host " + drain.describe() + "; to end it: " + drain.undrainCommand()));
            names(
                            row -> row.has(Step.OTHER_OVERRIDE)
                                    && "OUT_OF_SERVICE".equals(row.instance().overriddenStatus()),
                            Located::id)
                    .ifPresent(ids ->
                            lines.add("these instances have drains of their own, which a second undrain ends: " + ids));
        }
        return lines;
    }

    /** Says where the host has instances that a list of one namespace omits. */
    List<String> otherPlaces(Namespace listed) {
        List<String> lines = new ArrayList<>();
        names(row -> !row.has(Step.OTHER_NAME) && !row.instance().namespace().equals(listed.name()), Located::namespace)
                .ifPresent(names -> lines.add("the host has instances in other namespaces: " + names));
        names(row -> row.has(Step.OTHER_NAME), Located::host)
                .ifPresent(names -> lines.add("the host may have more instances under other names: " + names));
        hiddenNamespaces().ifPresent(lines::add);
        return lines;
    }

    private Optional<String> hiddenNamespaces() {
        return document.seesAllNamespaces()
                ? Optional.empty()
                : Optional.of("this login may not read all namespaces, so the host may have more instances");
    }

    private Optional<String> remaining(Step step, Function<Located, String> name) {
        return names(row -> row.remains() && row.has(step), name);
    }

    private Optional<String> names(Predicate<Row> wanted, Function<Located, String> name) {
        List<String> names = document.instances().stream()
                .filter(wanted)
                .map(Row::instance)
                .map(name)
                .distinct()
                .toList();
        String more = names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "";
        return names.stream()
                .limit(MAX_NAMES)
                .reduce((one, other) -> one + ", " + other)
                .map(text -> text + more);
    }

    static String instances(int count) {
        return count + (count == 1 ? " instance" : " instances");
    }
}
