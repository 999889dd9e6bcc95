package io.rollcall.server.cli.maintenance;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.instances.MetadataOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that identify a rule. The node checks their values. */
final class SelectorOptions {
    @Parameters(index = "0", arity = "0..1", paramLabel = "APP", description = "Name of an application. Default: all.")
    private @Nullable String app;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ID",
            description = "ID of one instance. Use --host if a restart changes the ID.")
    private @Nullable String id;

    @Option(names = "--host", paramLabel = "HOST", description = "Selects by the registered host name or IP address.")
    private @Nullable String host;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Selects by zone.")
    private @Nullable String zone;

    @Option(
            names = "--where",
            paramLabel = "KEY=VALUE",
            description = "Selects by registered metadata, and ignores the values of rollcall set. Repeatable.")
    private List<String> where = new ArrayList<>();

    @Option(names = "--all-namespaces", description = "Selects in all namespaces. Not with APP.")
    private boolean allNamespaces;

    RequestPath addTo(RequestPath query, Console console) {
        if (app == null && host == null && zone == null && where.isEmpty()) {
            throw new CommandFailedException("select the instances with APP, APP ID, --host, --zone or --where");
        }
        MetadataOption.warnOfLists("--where", where, console);
        return query.with("app", app)
                .with("id", id)
                .with("host", host)
                .with("zone", zone)
                .withEach("where", where)
                .withFlag("all-namespaces", allNamespaces);
    }

    /** Returns the words of a command for the same rule. */
    List<String> command(String action) {
        List<String> words = new ArrayList<>(List.of("rollcall", "maintenance", action));
        Stream.of(app, id).filter(Objects::nonNull).forEach(words::add);
        if (host != null) {
            words.addAll(List.of("--host", host));
        }
        if (zone != null) {
            words.addAll(List.of("--zone", zone));
        }
        where.forEach(condition -> words.addAll(List.of("--where", condition)));
        if (allNamespaces) {
            words.add("--all-namespaces");
        }
        return words;
    }
}
