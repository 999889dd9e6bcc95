package io.rollcall.server.cli.console;

import io.rollcall.server.platform.config.CommandVariable;
import io.rollcall.server.platform.config.Key;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** Builds the options of commands. */
public final class Options {
    private Options() {}

    public static CommandSpec command(String name, String... description) {
        CommandSpec spec = CommandSpec.create().name(name);
        spec.usageMessage().description(description);
        return spec.mixinStandardHelpOptions(true);
    }

    public static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name)
                .type(boolean.class)
                .arity("0")
                .description(description)
                .build();
    }

    public static OptionSpec text(String name, String label, String description) {
        return text(name, label, description, false);
    }

    public static OptionSpec text(String name, String label, String description, boolean required) {
        return OptionSpec.builder(name)
                .paramLabel(label)
                .type(String.class)
                .arity("1")
                .required(required)
                .description(description)
                .build();
    }

    /** The meanings of the exit codes 0, 1 and so on. */
    public static void exitCodes(CommandSpec spec, String... meanings) {
        SortedMap<Integer, String> codes = new TreeMap<>();
        for (String meaning : meanings) {
            codes.put(codes.size(), meaning);
        }
        exitCodes(spec, codes);
    }

    public static void exitCodes(CommandSpec spec, SortedMap<Integer, String> meanings) {
        Map<String, String> codes = new LinkedHashMap<>();
        meanings.forEach((code, meaning) -> codes.put(code.toString(), meaning));
        spec.usageMessage().exitCodeListHeading("Exit codes:%n").exitCodeList(codes);
    }

    /** A duration. The key has its default and bounds. */
    public static OptionSpec duration(Key<Duration> key) {
        return text("--" + key.name(), "TIME", key.meaning() + " Default " + key.fallback() + ".");
    }

    public static Duration read(ParseResult parsed, Key<Duration> key) {
        return key.read(parsed.matchedOptionValue("--" + key.name(), key.fallback()), "flag --" + key.name());
    }

    /** The value of an option, and the option or variable that gave it. */
    public record Given(String source, String value) {}

    /** Reads an option whose default comes from an environment variable. */
    public static Optional<Given> given(ParseResult parsed, CommandVariable variable) {
        String source = parsed.hasMatchedOption(variable.option()) ? variable.option() : variable.variable();
        String value = parsed.commandSpec().findOption(variable.option()).getValue();
        return Optional.ofNullable(value).map(text -> new Given(source, text));
    }

    /** Supplies the defaults that {@link #given} reads. Doubles each $, because picocli expands variables in defaults. */
    public static IDefaultValueProvider defaultsFrom(Map<String, String> environment) {
        return argument -> argument instanceof OptionSpec option
                ? CommandVariable.ofOption(option.longestName())
                        .flatMap(variable -> variable.in(environment))
                        .map(value -> value.replace("$", "$$"))
                        .orElse(null)
                : null;
    }

    public static PositionalParamSpec optionalArgument(int index, String label, String description) {
        return argument(index, label, description).toBuilder()
                .arity("0..1")
                .required(false)
                .build();
    }

    public static PositionalParamSpec argument(int index, String label, String description) {
        return PositionalParamSpec.builder()
                .index(Integer.toString(index))
                .arity("1")
                .required(true)
                .paramLabel(label)
                .type(String.class)
                .description(description)
                .build();
    }
}
