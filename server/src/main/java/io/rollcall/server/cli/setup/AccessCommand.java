package io.rollcall.server.cli.setup;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.cli.console.PasswordPrompt;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.access.ChosenSecret;
import io.rollcall.server.platform.access.GeneratedSecret;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.proof.Condition;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.files.UpdateLock;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "access",
        description = "Manages the accounts in an access file. A running node reloads the file every second.",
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

    @Command(name = "list", description = "Lists the accounts, with their roles and conditions.")
    static final class Show extends OnFile {
        @Mixin
        private final JsonOption json = new JsonOption();

        record Line(
                String name,
                String role,
                String kind,

                @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
                String condition) {
            static Line of(AccessFile.Permit permit) {
                if (permit instanceof AccessFile.Rule rule) {
                    return new Line(
                            rule.name(),
                            rule.role(),
                            "condition",
                            rule.condition().toString());
                }
                boolean isChosen = ((AccessFile.Entry) permit).secret() instanceof ChosenSecret;
                return new Line(permit.name(), permit.role(), isChosen ? "password" : "secret", null);
            }
        }

        @Override
        public int run(Console console) {
            List<Line> lines =
                    AccessFile.read(file).permits().stream().map(Line::of).toList();
            if (json.isWanted()) {
                console.printJson(lines);
            } else {
                lines.forEach(line -> console.out()
                        .printf(
                                "%-11s %-18s %s%n",
                                line.name(), line.role(), Objects.requireNonNullElse(line.condition(), line.kind())));
            }
            return 0;
        }
    }

    @Command(
            name = "add",
            description =
                    "Adds an account, or another password for it, and prints the new password. With --when, adds a condition instead.")
    static final class Add extends OnFile {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the account.")
        private String name = "";

        @Parameters(
                index = "1",
                paramLabel = "ROLE",
                description =
                        "read, register=APPLICATIONS, operate, eureka or admin. APPLICATIONS is a comma-separated list, in "
                                + "which * is a wildcard.")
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
                        "Limits the role read, register or operate to these comma-separated namespaces. * is a wildcard.")
        private @Nullable String namespaces;

        @Option(
                names = "--when",
                paramLabel = "CONDITION",
                description =
                        "Gives the role to each token or certificate with SOURCE:CLAIM=VALUE. {app} and {ns} carry"
                                + " a part of the value into the role.")
        private @Nullable String condition;

        @Override
        public int run(Console console) {
            SecureRandom random = new SecureRandom();
            try {
                if (condition != null) {
                    Condition when = Condition.parse(condition);
                    add(rule(when), console);
                    when.warning().ifPresent(console::warn);
                    return 0;
                }
                Identity identity = Identity.parse(name, scopedRole());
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

        private AccessFile.Rule rule(Condition when) {
            if (hasPassword) {
                throw new CommandFailedException(
                        "a line has either a password or a condition; leave out --password or --when");
            }
            return new AccessFile.Rule(name, scopedRole().strip().replaceAll(" *([=,]) *", "$1"), when);
        }

        /** Returns the role with the namespaces of {@code --namespace} inserted before its application patterns. */
        private String scopedRole() {
            if (namespaces == null) {
                return role;
            }
            String kind = role.split("=", 2)[0];
            if (kind.contains("@")) {
                throw new CommandFailedException("name the namespaces either in ROLE or with --namespace");
            }
            if (namespaces.contains("=")) {
                throw new CommandFailedException(Namespace.whyNoName(namespaces));
            }
            return kind + "@" + namespaces + role.substring(kind.length());
        }

        private void add(AccessFile.Permit line, Console console) {
            change(
                    file,
                    console,
                    () -> AccessFile.readOrNew(file),
                    before -> before.permits().contains(line) ? before : before.with(line));
        }
    }

    @Command(
            name = "remove",
            description = "Removes an account with all of its passwords and conditions.",
            exitCodeList = {"0:done", "1:the file has no such account", "2:failed; the message says why"})
    static final class Remove extends OnFile {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the account.")
        private String name = "";

        @Option(names = "--old", description = "Keeps the account's newest password and its conditions.")
        private boolean keepsNewest;

        @Override
        public int run(Console console) {
            AccessFile before = change(file, console, () -> AccessFile.read(file), read -> {
                if (named(read.permits()).isEmpty()) {
                    throw CommandFailedException.refused(
                            "'" + name + "' is not in " + file + "; rollcall access list shows the names");
                }
                return read.without(removed(read)::contains);
            });
            int passwords = named(before.entries()).size();
            int conditions = keepsNewest ? 0 : named(before.rules()).size();
            if (passwords > 0 || conditions == 0) {
                console.err()
                        .println("Removed " + (removed(before).size() - conditions) + " of " + passwords
                                + " passwords of " + name + ".");
            }
            if (conditions > 0) {
                console.err()
                        .println("Removed " + conditions + (conditions == 1 ? " condition of " : " conditions of ")
                                + name + ".");
            }
            return 0;
        }

        private List<? extends AccessFile.Permit> removed(AccessFile from) {
            List<AccessFile.Entry> passwords = named(from.entries());
            return keepsNewest ? passwords.subList(0, Math.max(0, passwords.size() - 1)) : named(from.permits());
        }

        private <T extends AccessFile.Permit> List<T> named(List<T> lines) {
            return lines.stream()
                    .filter(line -> line.name().equals(name))
                    .distinct()
                    .toList();
        }
    }

    /** Replaces the file while no other command does, and returns what it was before. */
    @SuppressWarnings("try") // The lock only has to exist.
    private static AccessFile change(
            Path file, Console console, Supplier<AccessFile> reading, UnaryOperator<AccessFile> change) {
        Runnable whenBusy = () -> console.err().println("Waiting for another command that changes " + file + ".");
        try (var _ = UpdateLock.of(file, whenBusy)) {
            AccessFile before = reading.get();
            change.apply(before).write(file);
            return before;
        } catch (InvalidConfigException wrong) {
            throw new CommandFailedException(wrong.getMessage() + ". The file is unchanged");
        } catch (IOException refused) {
            throw new CommandFailedException("cannot write " + file + ": "
                    + (refused instanceof NoSuchFileException ? "its directory does not exist" : refused));
        }
    }
}
