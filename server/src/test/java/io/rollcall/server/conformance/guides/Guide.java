package io.rollcall.server.conformance.guides;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The commands of a page of the documentation: its named code blocks, in the order of the page. */
public final class Guide {
    private static final Pattern BLOCK = Pattern.compile(
            "^( *)```(?:sh|properties|yaml)([^\\n]*)\\n(.*?)^\\1```$", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern OUTPUT = Pattern.compile("(?ms)^```sh name=(\\S+) [^`]*```\n\n```text\n(.*?)^```$");
    private static final Pattern TAG = Pattern.compile("^ name=(\\S+) on=(\\S+)$");

    private final Map<String, Block> blocks = new LinkedHashMap<>();
    private final Map<String, String> outputs = new LinkedHashMap<>();

    /**
     * One code block.
     *
     * @param machines the machine of each line
     * @param lines commands, with lines that end in a backslash joined
     */
    public record Block(String name, List<String> machines, List<String> lines) {
        /** Returns this block for other machines. All names are replaced at once, so two of them can be swapped. */
        Block withNames(Map<String, String> replacements) {
            Pattern names = Pattern.compile(
                    replacements.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|")));
            UnaryOperator<String> replace =
                    text -> names.matcher(text).replaceAll(found -> replacements.get(found.group()));
            Block other = new Block(
                    name,
                    machines.stream().map(replace).toList(),
                    lines.stream().map(replace).toList());
            if (lines.stream().noneMatch(names.asPredicate()) && machines.equals(other.machines)) {
                throw new IllegalStateException("Block " + name + " has none of " + replacements.keySet());
            }
            return other;
        }
    }

    /** @param page the Markdown file, relative to the root of the project */
    public Guide(String page) {
        try {
            String text = Files.readString(Path.of("..", page));
            OUTPUT.matcher(text).results().forEach(shown -> outputs.put(shown.group(1), shown.group(2)));
            Matcher matcher = BLOCK.matcher(text);
            while (matcher.find()) {
                add(matcher.group(2), matcher.group(3).replaceAll("(?m)^" + matcher.group(1), ""));
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private void add(String tags, String text) {
        Matcher tag = TAG.matcher(tags);
        if (!tag.matches()) {
            throw new IllegalStateException("A block of the guide that no test can run: it has no name\n" + text);
        }
        List<String> lines = text.replaceAll("\\s*\\\\\n\\s*", " ").lines().toList();
        Block block = new Block(tag.group(1), List.of(tag.group(2).split(",", -1)), lines);
        if (blocks.put(block.name(), block) != null) {
            throw new IllegalStateException("Two blocks of the guide are called " + block.name());
        }
    }

    public Block block(String name) {
        Block block = blocks.get(name);
        if (block == null) {
            throw new IllegalStateException("The guide has no block " + name + " but " + blocks.keySet());
        }
        return block;
    }

    /** Returns the lines of a block as one text. */
    public String text(String name) {
        return String.join("\n", block(name).lines());
    }

    /** Returns the block of type {@code text} that directly follows a command. */
    String output(String name) {
        return Objects.requireNonNull(outputs.get(name), () -> "The guide shows no output of " + name);
    }

    boolean hasOutput(String name) {
        return outputs.containsKey(name);
    }

    List<String> names() {
        return new ArrayList<>(blocks.keySet());
    }
}
