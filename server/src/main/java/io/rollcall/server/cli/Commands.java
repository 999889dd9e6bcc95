package io.rollcall.server.cli;

import io.rollcall.replication.wire.Releases;
import io.rollcall.server.cli.cluster.ClusterCommand;
import io.rollcall.server.cli.cluster.EvictCommand;
import io.rollcall.server.cli.cluster.RaftCommand;
import io.rollcall.server.cli.cluster.RetireCommand;
import io.rollcall.server.cli.cluster.SnapshotCommand;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.cli.demo.DemoCommand;
import io.rollcall.server.cli.demo.DemoNodeCommand;
import io.rollcall.server.cli.doctor.DoctorCommand;
import io.rollcall.server.cli.export.ExportCommand;
import io.rollcall.server.cli.instances.CallersCommand;
import io.rollcall.server.cli.instances.CancelCommand;
import io.rollcall.server.cli.instances.DrainCommand;
import io.rollcall.server.cli.instances.GetCommand;
import io.rollcall.server.cli.instances.ListCommand;
import io.rollcall.server.cli.instances.NamespacesCommand;
import io.rollcall.server.cli.instances.OverrideCommand;
import io.rollcall.server.cli.instances.SetCommand;
import io.rollcall.server.cli.instances.UndrainCommand;
import io.rollcall.server.cli.instances.WatchCommand;
import io.rollcall.server.cli.login.LoginCommand;
import io.rollcall.server.cli.maintenance.MaintenanceCommand;
import io.rollcall.server.cli.migration.DiffCommand;
import io.rollcall.server.cli.migration.ImportCommand;
import io.rollcall.server.cli.register.RegisterCommand;
import io.rollcall.server.cli.serve.ConfigCommand;
import io.rollcall.server.cli.serve.ServeCommand;
import io.rollcall.server.cli.serve.SettingsCommand;
import io.rollcall.server.cli.setup.AccessCommand;
import io.rollcall.server.cli.setup.InitCommand;
import io.rollcall.server.cli.why.WhyCommand;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.NearNames;
import io.rollcall.server.platform.config.UnknownKeys;
import io.rollcall.server.platform.release.Release;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** All commands of {@code rollcall}, and the messages for mistyped ones. */
public final class Commands {
    /**
     * At most 24 lines of 80 columns. Commands that belong together share a line, so that there is room for all; a line
     * begins with their names, with commas between.
     */
    private static final String OVERVIEW = """
            Rollcall is a service registry for Eureka and Nacos clients. An example:
              rollcall serve --port 8762 --name b
            rollcall stands for java -jar rollcall.jar. Each command has --help.
            Nodes:
              serve                      runs a node; the same as rollcall alone
              demo                       runs a node with sample services, or a cluster
              init                       generates certificates, accounts and settings
              access, login              manage accounts, sign in with OIDC
              config, doctor             print the settings, diagnose problems
              cluster, status            shows nodes, links and problems
              raft, snapshot             manage the Raft group, back up persistent entries
            Instances:
              ls, list, namespaces       list applications, instances and namespaces
              get, watch                 show an instance, follow changes
              why, callers, retire       explain an outage, list callers, end an outage
              register                   registers a program, or a persistent entry
              maintenance                takes instances out of service, and back
              drain, undrain             do the same without checks and delay
              override, set              set a status, or a weight and metadata
              cancel, deregister, evict  remove an instance, or all held instances
              import, export, diff       copy from a registry, copy to Nacos, compare two
            Help:
              help                       explains a command; help settings: all settings
              completion, version        complete commands in a shell, print the version""";

    private Commands() {}

    private static List<Class<?>> all() {
        return List.of(
                ServeCommand.class,
                DemoCommand.class,
                DemoNodeCommand.class,
                InitCommand.class,
                AccessCommand.class,
                LoginCommand.class,
                ConfigCommand.class,
                DoctorCommand.class,
                ClusterCommand.class,
                ListCommand.class,
                NamespacesCommand.class,
                GetCommand.class,
                WhyCommand.class,
                CallersCommand.class,
                WatchCommand.class,
                RegisterCommand.class,
                MaintenanceCommand.class,
                OverrideCommand.class,
                SetCommand.class,
                DrainCommand.class,
                UndrainCommand.class,
                CancelCommand.class,
                EvictCommand.class,
                RetireCommand.class,
                ImportCommand.class,
                DiffCommand.class,
                ExportCommand.class,
                RaftCommand.class,
                SnapshotCommand.class,
                CompletionCommand.class,
                VersionCommand.class,
                HelpCommand.class);
    }

    /** Returns the commands that these arguments name. Describing all would delay the start of a node. */
    private static List<Class<?>> namedIn(List<String> arguments) {
        if (arguments.isEmpty() || arguments.equals(List.of("--version"))) {
            return List.of();
        }
        if (arguments.get(0).equals("serve")) {
            return List.of(ServeCommand.class);
        }
        // The parser refuses a flag's value that is the name of a described command, as in --access.file access.
        List<String> words = IntStream.range(0, arguments.size())
                .filter(index -> index == 0
                        || !arguments.get(0).startsWith("--")
                        || !SettingsCommand.needsValue(arguments.get(index - 1)))
                .mapToObj(arguments::get)
                .toList();
        return all().stream()
                .filter(type -> names(type).anyMatch(words::contains))
                .toList();
    }

    private static Stream<String> names(Class<?> type) {
        CommandLine.Command command = type.getAnnotation(CommandLine.Command.class);
        return Stream.concat(Stream.of(command.name()), Stream.of(command.aliases()));
    }

    /** Describes all commands, as their help shows them. */
    public static CommandLine describe() {
        return describe(new ServeCommand(), all(), false);
    }

    /** Describes all commands with all settings, because picocli completes no hidden option. */
    static CommandLine describeForCompletion() {
        return describe(new ServeCommand(), all(), true);
    }

    private static CommandLine describe(Object root, List<Class<?>> commands, boolean showsAllSettings) {
        CommandLine rollcall = new CommandLine(root).setCommandName("rollcall");
        rollcall.getCommandSpec()
                .usageMessage()
                .sectionKeys(List.of(UsageMessageSpec.SECTION_KEY_HEADER))
                .header(OVERVIEW.split("\n", -1));
        commands.forEach(rollcall::addSubcommand);
        addCommonParts(rollcall, showsAllSettings);
        return rollcall.setExpandAtFiles(false);
    }

    private static void addCommonParts(CommandLine command, boolean showsAllSettings) {
        CommandSpec spec = command.getCommandSpec();
        if (spec.userObject() instanceof SettingsCommand withSettings) {
            withSettings.addSettings(showsAllSettings);
        }
        spec.mixinStandardHelpOptions(true).version(Release.describe(), "release " + Releases.CURRENT);
        UsageMessageSpec usage = spec.usageMessage().exitCodeListHeading("%nExit codes:%n");
        CommandUsage.applyTo(usage);
        if (usage.exitCodeList().isEmpty()) {
            usage.exitCodeList(UsageMessageSpec.keyValuesMap("0:done", "2:failed; the message says why"));
        }
        // An alias is a further key of the same command.
        Set.copyOf(spec.subcommands().values()).forEach(below -> addCommonParts(below, showsAllSettings));
    }

    /** Runs the command that the arguments name, and returns its exit code. */
    public static int run(Console console, String... typed) {
        List<String> arguments = SharedOptions.moveBehindCommand(List.of(typed));
        List<Class<?>> named = namedIn(arguments);
        // The settings load the keys of all features, which a command that asks a node does not need.
        boolean needsNoSettings = named.stream()
                .anyMatch(type -> !SettingsCommand.class.isAssignableFrom(type)
                        && names(type).anyMatch(arguments.get(0)::equals));
        return describe(needsNoSettings ? CommandSpec.create() : new ServeCommand(), named, false)
                .setOut(console.out())
                .setErr(console.err())
                .setExecutionStrategy(parsed -> execute(parsed, console))
                .setParameterExceptionHandler((wrong, given) -> {
                    console.err().println(explain(wrong));
                    return CommandFailedException.FAILED;
                })
                .setExecutionExceptionHandler((fault, command, parsed) -> {
                    console.err().println("rollcall: a fault of this program. Please report it with these lines:");
                    fault.printStackTrace(console.err());
                    return CommandFailedException.FAILED;
                })
                .execute(arguments.toArray(String[]::new));
    }

    private static int execute(ParseResult parsed, Console console) {
        Integer helped = CommandLine.executeHelpRequest(parsed);
        if (helped != null) {
            return helped;
        }
        List<CommandLine> path = parsed.asCommandLineList();
        CommandLine named = path.getLast();
        try {
            if (named.getCommand() instanceof Subcommand command) {
                if (!(command instanceof SettingsCommand)) {
                    warnOfSettings(parsed, named, console);
                }
                return command.run(console);
            }
            String choices = named.getSubcommands().values().stream()
                    .map(CommandLine::getCommandName)
                    .distinct()
                    .collect(Collectors.joining(", "));
            throw new CommandFailedException("say which: " + choices.replaceFirst(", (\\w+)$", " or $1"));
        } catch (CommandFailedException failed) {
            console.err().println("rollcall: " + failed.getMessage());
            return failed.exitCode();
        } catch (InvalidConfigException | UncheckedIOException | InvalidPathException failed) {
            console.err().println("rollcall: " + failed.getMessage());
            return CommandFailedException.FAILED;
        }
    }

    /** The parser accepts the settings of a node before any command, but only some commands read them. */
    private static void warnOfSettings(ParseResult root, CommandLine command, Console console) {
        String advice = command.getCommandSpec().findOption("--at") == null ? "" : "; name the node with --at";
        root.matchedOptions()
                .forEach(setting -> console.warn(
                        setting.longestName() + " has no effect before " + command.getCommandName() + advice));
    }

    /** Returns one line about wrong arguments. The usage is left out, because it would push the line off the screen. */
    private static String explain(ParameterException wrong) {
        Throwable cause = wrong.getCause();
        if (cause instanceof CommandFailedException
                || cause instanceof InvalidConfigException
                || cause instanceof InvalidPathException) {
            // The setter of an option has refused its value.
            return "rollcall: " + cause.getMessage();
        }
        CommandLine command = wrong.getCommandLine();
        String problem = String.valueOf(wrong.getMessage()).lines().findFirst().orElse("");
        // The parser reports a missing argument first, although an unknown option is often its cause.
        List<String> unmatched = wrong instanceof UnmatchedArgumentException refused
                ? refused.getUnmatched()
                : command.getUnmatchedArguments().stream()
                        .filter(typed -> wrong instanceof MissingParameterException && typed.startsWith("--"))
                        .toList();
        if (!unmatched.isEmpty()) {
            problem = unknown(unmatched.get(0).replaceFirst("(?s)[=\\r\\n].*", ""), command);
        }
        return "rollcall: " + problem + (problem.endsWith("?") ? " " : "; ")
                + command.getCommandSpec().qualifiedName() + " --help lists the commands and options";
    }

    private static String unknown(String typed, CommandLine command) {
        Optional<String> ofEureka = typed.startsWith("--") ? UnknownKeys.ofEureka(typed) : Optional.empty();
        if (ofEureka.isPresent()) {
            return typed + " " + ofEureka.get();
        }
        if (command.getParent() == null && SharedOptions.isOne(typed)) {
            return typed + " needs a command, such as ls";
        }
        if (typed.startsWith("-")) {
            return "unknown option '" + typed + "'"
                    + suggestion(typed, command.getCommandSpec().optionsMap().keySet());
        }
        if (command.getParent() == null && typed.equals(HelpCommand.SETTINGS)) {
            return "unknown command '" + typed + "'; did you mean help settings?";
        }
        Collection<String> known = command.getParent() == null
                ? all().stream().flatMap(Commands::names).toList()
                : command.getSubcommands().keySet();
        return known.isEmpty()
                ? "unexpected argument '" + typed + "'"
                : "unknown command '" + typed + "'" + suggestion(typed, known);
    }

    static String suggestion(String typed, Collection<String> names) {
        return NearNames.nearest(typed, names)
                .map(name -> "; did you mean " + name + "?")
                .orElse("");
    }

    @CommandLine.Command(
            name = "version",
            description = "Prints the version, commit and release number of this program, and the version of Java.")
    static final class VersionCommand implements Subcommand {
        @Override
        public int run(Console console) {
            return Commands.run(console, "--version");
        }
    }
}
