package io.rollcall.server.cli.setup;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.cli.console.PasswordPrompt;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.access.ChosenSecret;
import io.rollcall.server.platform.access.GeneratedSecret;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.files.UpdateLock;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "access",
        description = "Lists and changes who may use a node. A running node reads the file again every second.",
        subcommands = {AccessCommand.Add.class, AccessCommand.Show.class, AccessCommand.Remove.class})
public final class AccessCommand {

    abstract static class OnFile implements Subcommand {
        @Option(
                names = "--file",
                paramLabel = "FILE",
                required = true,
                description = "The file that access.file names.")
        Path file = Path.of("");
    }

    @Command(name = "list", description = "Lists names and roles.")
    static final class Show extends OnFile {
        @Mixin
        private final JsonOption json = new JsonOption();

        record Line(String name, String role, String kind) {}

        @Override
        public int run(Console console) {
            List<Line> lines = AccessFile.read(file).entries().stream()
                    .map(entry -> new Line(
                            entry.identity().name(),
                            entry.identity().roleText(),
                            entry.secret() instanceof ChosenSecret ? "password" : "secret"))
                    .toList();
            if (json.isWanted()) {
                console.printJson(lines);
            } else {
                lines.forEach(line -> console.out().printf("%-11s %-18s %s%n", line.name(), line.role(), line.kind()));
            }
            return 0;
        }
    }

    @Command(name = "add", description = "Adds a name, or another password for it, and prints the new password.")
    static final class Add extends OnFile {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name of a person or a program.")
        private String name = "";

        @Parameters(
                index = "1",
                paramLabel = "ROLE",
                description = "read, register=APPLICATIONS (names with commas between, * for any part of one), operate,"
                        + " eureka or admin.")
        private String role = "";

        @Option(
                names = "--password",
                description =
                        "Asks for a password, or reads it from the standard input, instead of creating a random one.")
        private boolean hasPassword;

        @Option(
                names = "--namespace",
                paramLabel = "NAMES",
                description =
                        "Limits the role read, register or operate to these namespaces: names with commas between, * for any"
                                + " part of one.")
        private @Nullable String namespaces;

        @Override
        public int run(Console console) {
            SecureRandom random = new SecureRandom();
            try {
                Identity identity = identity();
                if (hasPassword) {
                    add(new AccessFile.Entry(identity, ChosenSecret.of(PasswordPrompt.read(console), random)), console);
                } else {
                    String secret = GeneratedSecret.generate(random);
                    add(new AccessFile.Entry(identity, GeneratedSecret.of(secret)), console);
                    console.err().println("The password of " + identity.name() + ", which no file contains:");
                    console.out().println(secret);
                }
                return 0;
            } catch (IllegalArgumentException wrong) {
                throw new CommandFailedException(String.valueOf(wrong.getMessage()));
            }
        }

        private Identity identity() {
            Identity identity = Identity.parse(name, role);
            if (namespaces != null && !identity.grants().get(0).namespaces().isEmpty()) {
                throw new CommandFailedException("name the namespaces either in ROLE or with --namespace");
            }
            return namespaces == null ? identity : identity.in(namespaces);
        }

        private void add(AccessFile.Entry entry, Console console) {
            change(file, console, () -> AccessFile.readOrNew(file), before -> before.with(entry));
        }
    }

    @Command(
            name = "remove",
            description = "Removes a name with all of its passwords.",
            exitCodeList = {"0:done", "1:the file does not have the name", "2:failed; the message says why"})
    static final class Remove extends OnFile {
        @Parameters(index = "0", paramLabel = "NAME", description = "The name.")
        private String name = "";

        @Option(names = "--old", description = "Keeps the newest password of the name, and removes the others.")
        private boolean keepsNewest;

        @Override
        public int run(Console console) {
            int kept = keepsNewest ? 1 : 0;
            AccessFile before = change(file, console, () -> AccessFile.read(file), read -> {
                List<AccessFile.Entry> found = entries(read, name);
                if (found.isEmpty()) {
                    throw CommandFailedException.refused(
                            "'" + name + "' is not in " + file + "; rollcall access list shows the names");
                }
                return read.without(found.subList(0, found.size() - kept)::contains);
            });
            int found = entries(before, name).size();
            console.err().println("Removed " + (found - kept) + " of " + found + " passwords of " + name + ".");
            return 0;
        }
    }

    private static List<AccessFile.Entry> entries(AccessFile file, String name) {
        return file.entries().stream()
                .filter(entry -> entry.identity().name().equals(name))
                .distinct()
                .toList();
    }

    /** Replaces the file while no other command does, and returns what it was before. */
    @SuppressWarnings("try") // The lock only has to exist.
    private static AccessFile change(
            Path file, Console console, Supplier<AccessFile> reading, UnaryOperator<AccessFile> change) {
        Runnable whenBusy = () -> console.err().println("Waiting for another command that changes " + file + ".");
        try (var unused = UpdateLock.of(file, whenBusy)) {
            AccessFile before = reading.get();
            change.apply(before).write(file);
            return before;
        } catch (IOException refused) {
            throw new CommandFailedException("cannot write " + file + ": "
                    + (refused instanceof NoSuchFileException ? "its directory does not exist" : refused));
        }
    }
}
