package io.rollcall.server.cli.setup;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.console.PasswordPrompt;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.access.ChosenSecret;
import io.rollcall.server.platform.access.GeneratedSecret;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Secret;
import io.rollcall.server.platform.files.UpdateLock;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall access add|list|remove}: lists and changes the names in an access file. */
public record AccessCommand() implements Command {
    private static final String FILE = "--file";
    private static final String PASSWORD = "--password";
    private static final String OLD = "--old";

    @Override
    public CommandSpec spec() {
        CommandSpec spec = Options.command(
                "access", "Lists and changes who may use a node. A running node reads the file again every second.");
        add(spec, "add", "Adds a name, or another secret for it, and prints the new secret.")
                .addPositional(Options.argument(0, "NAME", "Name of a person or a program."))
                .addPositional(Options.argument(
                        1,
                        "ROLE",
                        "read, register=APPLICATIONS (names with commas between, * for any part of one), operate,"
                                + " eureka or admin."))
                .addOption(Options.flag(
                        PASSWORD,
                        "Asks for a password, or reads it from the standard input, instead of"
                                + " creating a secret."));
        add(spec, "list", "Lists names and roles.").addOption(NodeClient.json());
        CommandSpec remove = add(spec, "remove", "Removes a name with all of its secrets.");
        Options.exitCodes(remove, "done", "the file does not have the name", "failed; the message says why");
        remove.addPositional(Options.argument(0, "NAME", "The name."))
                .addOption(Options.flag(OLD, "Keeps the newest secret of the name, and removes the others."));
        return spec;
    }

    private static CommandSpec add(CommandSpec access, String name, String description) {
        CommandSpec spec = Options.command(name, description)
                .addOption(Options.text(FILE, "FILE", "The file that access.file names.", true));
        access.addSubcommand(name, spec);
        return spec;
    }

    @Override
    public int run(ParseResult access, Console console) {
        if (!access.hasSubcommand()) {
            throw new CommandFailedException("say which: add, list or remove");
        }
        ParseResult parsed = access.subcommand();
        Path file = Path.of(parsed.matchedOptionValue(FILE, ""));
        switch (parsed.commandSpec().name()) {
            case "add" -> add(parsed, file, console);
            case "remove" -> remove(parsed, file, console);
            default -> list(AccessFile.read(file).entries(), parsed.hasMatchedOption(NodeClient.JSON), console.out());
        }
        return 0;
    }

    private static void list(List<AccessFile.Entry> entries, boolean json, PrintWriter out) {
        ArrayNode document = new ObjectMapper().createArrayNode();
        for (AccessFile.Entry entry : entries) {
            String name = entry.identity().name();
            String role = entry.identity().roleText();
            String kind = entry.secret() instanceof ChosenSecret ? "password" : "secret";
            document.addObject().put("name", name).put("role", role).put("kind", kind);
            if (!json) {
                out.printf("%-11s %-18s %s%n", name, role, kind);
            }
        }
        if (json) {
            out.println(document.toPrettyString());
        }
    }

    private static void add(ParseResult parsed, Path file, Console console) {
        SecureRandom random = new SecureRandom();
        try {
            Identity identity =
                    Identity.parse(parsed.matchedPositionalValue(0, ""), parsed.matchedPositionalValue(1, ""));
            if (parsed.hasMatchedOption(PASSWORD)) {
                Secret chosen = ChosenSecret.of(PasswordPrompt.read(console), random);
                change(
                        file,
                        console,
                        () -> readOrCreate(file),
                        before -> before.with(new AccessFile.Entry(identity, chosen)));
            } else {
                String secret = GeneratedSecret.generate(random);
                AccessFile.Entry entry = new AccessFile.Entry(identity, GeneratedSecret.of(secret));
                change(file, console, () -> readOrCreate(file), before -> before.with(entry));
                console.err().println("The secret of " + identity.name() + ", which no file contains:");
                console.out().println(secret);
            }
        } catch (IllegalArgumentException wrong) {
            throw new CommandFailedException(String.valueOf(wrong.getMessage()));
        }
    }

    private static void remove(ParseResult parsed, Path file, Console console) {
        String name = parsed.matchedPositionalValue(0, "");
        int kept = parsed.hasMatchedOption(OLD) ? 1 : 0;
        AccessFile before = change(file, console, () -> AccessFile.read(file), read -> {
            List<AccessFile.Entry> found = entries(read, name);
            if (found.isEmpty()) {
                throw CommandFailedException.refused(
                        "'" + name + "' is not in " + file + "; rollcall access list shows the names");
            }
            return read.without(found.subList(0, found.size() - kept)::contains);
        });
        int found = entries(before, name).size();
        console.err().println("Removed " + (found - kept) + " of " + found + " secrets of " + name + ".");
    }

    private static List<AccessFile.Entry> entries(AccessFile file, String name) {
        return file.entries().stream()
                .filter(entry -> entry.identity().name().equals(name))
                .distinct()
                .toList();
    }

    private static AccessFile readOrCreate(Path file) {
        return Files.notExists(file) ? AccessFile.EMPTY : AccessFile.read(file);
    }

    /** Replaces the file while no other command does, and returns what it was before. */
    @SuppressWarnings("try") // The lock only has to exist.
    private static AccessFile change(
            Path file, Console console, Supplier<AccessFile> reading, UnaryOperator<AccessFile> change) {
        Runnable whenBusy = () -> console.err().println("Waiting for another command that changes " + file + ".");
        try (UpdateLock unused = UpdateLock.of(file, whenBusy)) {
            AccessFile before = reading.get();
            change.apply(before).write(file);
            return before;
        } catch (IOException refused) {
            throw new CommandFailedException("cannot write " + file + ": "
                    + (refused instanceof NoSuchFileException ? "its directory does not exist" : refused));
        }
    }
}
