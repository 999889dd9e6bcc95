package io.rollcall.server.cli;

import io.rollcall.server.platform.config.CommandVariable;
import java.util.ArrayList;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The layout of a command's {@code --help}: examples, the command's own options, and then the connection options. */
final class CommandUsage {
    /** A command shows the lines that begin with its name. A line has at most 78 characters. */
    private static final String EXAMPLES = """
            rollcall serve --port 8762 --name b
            rollcall demo --nodes 3
            rollcall init a=registry.example.org,10.0.0.5
            rollcall init a=10.0.0.5 b=10.0.0.6 c=10.0.0.7
            rollcall init a=127.0.0.1:8761 b=127.0.0.1:8762 c=127.0.0.1:8763
            rollcall init --add d=10.0.0.8
            rollcall access list --file secured/a/access
            rollcall access add orders register=ORDERS --file secured/a/access
            rollcall access remove orders --file secured/a/access
            rollcall login --at https://registry.example.org:8761
            rollcall config --config rollcall.yaml
            rollcall doctor --config rollcall.yaml
            rollcall doctor --at http://10.0.0.5:8761,http://10.0.0.6:8761
            rollcall cluster --at http://10.0.0.5:8761
            rollcall ls orders
            rollcall ls --host web-3
            rollcall namespaces
            rollcall get orders orders-1
            rollcall why orders
            rollcall why orders orders-1
            rollcall callers orders
            rollcall watch orders
            rollcall register shop --port 8000 -- python3 -m http.server
            rollcall register db --id db-1 --host db.example --port 5432 --persistent
            rollcall maintenance on orders --host web-1
            rollcall maintenance off orders --host web-1
            rollcall maintenance on --host web-3 --all-namespaces --reason reboot
            rollcall maintenance off --host web-3 --all-namespaces --reason reboot
            rollcall maintenance on orders --where color=green --expect 3
            rollcall maintenance off orders --where color=green
            rollcall maintenance ls
            rollcall override orders orders-1 down
            rollcall set orders orders-1 --weight 0.1
            rollcall set orders --where host=web-1 --weight none
            rollcall drain orders orders-1
            rollcall undrain orders orders-1
            rollcall cancel orders orders-1
            rollcall evict --dry-run
            rollcall retire orders
            rollcall import --from http://old-1:8761/eureka/ --to http://new-1:8761
            rollcall diff http://old-1:8761/eureka/ http://new-1:8761
            rollcall export --from http://new-1:8761 --to http://nacos:8848/nacos --follow
            rollcall raft status
            rollcall raft add d@10.0.0.8:9761
            rollcall raft remove c
            rollcall raft transfer b
            rollcall raft snapshot
            rollcall raft recover rollcall-data/a
            rollcall snapshot save entries.gz
            rollcall snapshot restore entries.gz --dry-run
            rollcall snapshot restore entries.gz --namespace dev
            rollcall completion bash
            rollcall version
            rollcall help maintenance on
            rollcall help settings tls""";

    private CommandUsage() {}

    static void applyTo(UsageMessageSpec usage) {
        usage.abbreviateSynopsis(true);
        usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_DESCRIPTION, help -> help.description() + examples(help));
        usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CommandUsage::options);
    }

    private static String examples(Help help) {
        String start = help.commandSpec().qualifiedName() + " ";
        return EXAMPLES.lines()
                .filter(line -> (line + " ").startsWith(start))
                .map("  %s%n"::formatted)
                .collect(Collectors.joining("", help.createHeading("%nExamples:%n"), System.lineSeparator()));
    }

    private static String options(Help help) {
        // Without a connection, --namespace has another meaning, as in access add.
        if (help.commandSpec().findOption(CommandVariable.TRUSTED_FILE.option()) == null) {
            return help.optionList();
        }
        return options(help, false) + help.createHeading("%nConnection options:%n") + options(help, true);
    }

    private static String options(Help help, boolean ofConnection) {
        return help.optionListExcludingGroups(help.commandSpec().options().stream()
                .filter(option ->
                        !option.hidden() && SharedOptions.isForConnection(option.longestName()) == ofConnection)
                .collect(Collectors.toCollection(ArrayList::new)));
    }
}
