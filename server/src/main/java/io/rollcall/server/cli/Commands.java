package io.rollcall.server.cli;

import io.rollcall.server.cli.cluster.ClusterCommand;
import io.rollcall.server.cli.cluster.RaftCommand;
import io.rollcall.server.cli.cluster.SnapshotCommand;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.demo.DemoCommand;
import io.rollcall.server.cli.demo.DemoNodeCommand;
import io.rollcall.server.cli.doctor.DoctorCommand;
import io.rollcall.server.cli.instances.CancelCommand;
import io.rollcall.server.cli.instances.DrainCommand;
import io.rollcall.server.cli.instances.GetCommand;
import io.rollcall.server.cli.instances.ListCommand;
import io.rollcall.server.cli.instances.OverrideCommand;
import io.rollcall.server.cli.instances.RegisterCommand;
import io.rollcall.server.cli.instances.StatusCommand;
import io.rollcall.server.cli.instances.WatchCommand;
import io.rollcall.server.cli.migration.DiffCommand;
import io.rollcall.server.cli.migration.ImportCommand;
import io.rollcall.server.cli.serve.ConfigCommand;
import io.rollcall.server.cli.serve.GivenSettings;
import io.rollcall.server.cli.serve.ServeCommand;
import io.rollcall.server.cli.setup.AccessCommand;
import io.rollcall.server.cli.setup.InitCommand;
import io.rollcall.server.cli.why.WhyCommand;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.NearNames;
import io.rollcall.server.platform.config.UnknownKeys;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** All commands of {@code rollcall}, and the messages for mistyped ones. */
public final class Commands {
    /** The user must change something: an argument, a setting, or the address of another program. */
    private static final int EXIT_USAGE = 2;

    /**
     * At most 24 lines of 80 columns. Commands that belong together share a line, so that there is room for all; a line
     * begins with their names, with commas between.
     */
    private static final String OVERVIEW =
            """
            Rollcall is a service registry for Eureka clients. An example:
              rollcall serve --port 8762 --name b
            rollcall stands for java -jar rollcall.jar. Each command has --help.
            Nodes:
              serve                    runs a node; the same as rollcall alone
              demo                     runs a node with sample services, or a cluster
              init                     writes certificates and secrets for nodes
              access                   lists and changes who may use a node
              config                   prints the settings in force and their sources
              doctor                   finds what keeps a node or cluster from working
              cluster, status          shows nodes, links and what is wrong
              raft                     shows or changes who stores persistent entries
              snapshot                 saves and restores all persistent entries
            Instances:
              ls, list, get, watch     list, show and follow instances
              why                      says why callers see an instance, or do not
              register                 registers a program, or a persistent entry
              override, drain          set a status, take out of service
              cancel, deregister       remove an instance
              import, diff             copy from another registry, compare two
            Help:
              help                     explains a command; help settings: all settings
              completion               completes commands in bash, zsh and fish
              version                  prints the version""";

    private final Command serve;
    private final Map<String, Command> commands = new LinkedHashMap<>();
    private final CommandLine rollcall;

    public Commands(Map<String, String> environment) {
        this(environment, false);
    }

    /** The commands that these arguments may need. Describing all would delay the start of a node. */
    public static Commands neededFor(Map<String, String> environment, String... arguments) {
        return new Commands(environment, arguments.length == 0 || arguments[0].equals("serve"));
    }

    private Commands(Map<String, String> environment, boolean isServe) {
        CommandSpec spec = GivenSettings.command("rollcall", "", Set.of());
        spec.usageMessage()
                .sectionKeys(List.of(UsageMessageSpec.SECTION_KEY_HEADER))
                .header(OVERVIEW.split("\n", -1));
        serve = new ServeCommand(environment);
        for (Command command : isServe ? List.of(serve) : all(environment)) {
            CommandSpec each = command.spec();
            describeExitCodes(each);
            commands.put(each.name(), command);
            spec.addSubcommand(each.name(), each);
        }
        rollcall = new CommandLine(spec)
                .setExpandAtFiles(false)
                .setDefaultValueProvider(Options.defaultsFrom(environment));
    }

    private List<Command> all(Map<String, String> environment) {
        return List.of(
                serve,
                new DemoCommand(environment),
                new DemoNodeCommand(environment),
                new InitCommand(environment),
                new AccessCommand(),
                new ConfigCommand(environment),
                new DoctorCommand(environment),
                new ClusterCommand(),
                new StatusCommand(),
                new ListCommand(),
                new GetCommand(),
                new WhyCommand(),
                new WatchCommand(),
                new RegisterCommand(),
                new OverrideCommand(),
                new DrainCommand(),
                new CancelCommand(),
                new ImportCommand(environment),
                new DiffCommand(environment),
                new RaftCommand(),
                new SnapshotCommand(),
                new CompletionCommand(),
                new VersionCommand(),
                new HelpCommand());
    }

    /** Adds the exit codes of a command that neither asks a node nor has codes of its own. */
    private static void describeExitCodes(CommandSpec spec) {
        if (spec.usageMessage().exitCodeList().isEmpty()) {
            Options.exitCodes(spec, new TreeMap<>(Map.of(0, "done", EXIT_USAGE, "failed; the message says why")));
        }
        spec.subcommands().values().forEach(below -> describeExitCodes(below.getCommandSpec()));
    }

    public CommandLine commandLine() {
        return rollcall;
    }

    /** Runs the command that the arguments name, and returns its exit code. */
    public int run(Console console, String... arguments) {
        rollcall.setOut(console.out()).setErr(console.err());
        rollcall.setExecutionStrategy(parsed -> execute(parsed, console));
        rollcall.setParameterExceptionHandler((wrong, given) -> {
            console.err().println(explain(wrong));
            return EXIT_USAGE;
        });
        rollcall.setExecutionExceptionHandler((fault, command, parsed) -> {
            console.err().println("rollcall: a fault of this program. Please report it with these lines:");
            fault.printStackTrace(console.err());
            return EXIT_USAGE;
        });
        return rollcall.execute(arguments);
    }

    private int execute(ParseResult parsed, Console console) {
        Integer helped = CommandLine.executeHelpRequest(parsed);
        if (helped != null) {
            return helped;
        }
        ParseResult named = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
        try {
            return commands.getOrDefault(named.commandSpec().name(), serve).run(named, console);
        } catch (CommandFailedException failed) {
            console.err().println("rollcall: " + failed.getMessage());
            return failed.exitCode();
        } catch (InvalidConfigException | UncheckedIOException | InvalidPathException failed) {
            console.err().println("rollcall: " + failed.getMessage());
            return EXIT_USAGE;
        }
    }

    /** Returns one line about wrong arguments. The usage is left out, because it would push the line off the screen. */
    private static String explain(ParameterException wrong) {
        CommandLine command = wrong.getCommandLine();
        String problem = String.valueOf(wrong.getMessage()).lines().findFirst().orElse("");
        if (wrong instanceof UnmatchedArgumentException unmatched) {
            problem = unknown(unmatched.getUnmatched().get(0).replaceFirst("(?s)[=\\r\\n].*", ""), command);
        }
        return "rollcall: " + problem + (problem.endsWith("?") ? " " : "; ")
                + command.getCommandSpec().qualifiedName() + " --help lists the commands and options";
    }

    private static String unknown(String typed, CommandLine command) {
        Optional<String> ofEureka = typed.startsWith("--") ? UnknownKeys.ofEureka(typed) : Optional.empty();
        if (ofEureka.isPresent()) {
            return typed + " " + ofEureka.get();
        }
        if (typed.startsWith("-")) {
            return "unknown option '" + typed + "'"
                    + suggestion(typed, command.getCommandSpec().optionsMap().keySet());
        }
        return command.getSubcommands().isEmpty()
                ? "unexpected argument '" + typed + "'"
                : "unknown command '" + typed + "'"
                        + suggestion(typed, command.getSubcommands().keySet());
    }

    static String suggestion(String typed, Collection<String> names) {
        return NearNames.nearest(typed, names)
                .map(name -> "; did you mean " + name + "?")
                .orElse("");
    }
}
