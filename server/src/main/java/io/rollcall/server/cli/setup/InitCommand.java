package io.rollcall.server.cli.setup;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Subcommand;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "init", description = "Generates certificates, secrets and settings for one node or a cluster.")
public final class InitCommand implements Subcommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "NODE=HOST",
            description =
                    "A node's name, and its comma-separated host names and IP addresses. HOST:PORT sets its port. Other "
                            + "nodes use the first host.")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--folder", paramLabel = "DIR", description = "The directory to create. Default: secured.")
    private Path folder = Path.of("secured");

    @Option(
            names = "--add",
            description =
                    "Generates the directories of additional nodes for the setup in DIR, and prints how they join.")
    private boolean adds;

    @Option(
            names = "--renew",
            description =
                    "Writes new keys and certificates, signed by the CA in DIR, for all of its nodes or for those that"
                            + " are named. An unknown NODE=HOST is added, as by --add. No file of a node is overwritten.")
    private boolean renews;

    @Override
    public int run(Console console) {
        Instructions instructions =
                new Instructions(folder, Launcher.of(System.getProperties(), console.environment()));
        if (renews && adds) {
            throw new CommandFailedException("use either --add or --renew");
        }
        try {
            if (renews) {
                renew(CertificateRenewal.plan(folder, nodes), instructions, console);
            } else if (adds) {
                add(Addition.plan(folder, nodes), instructions, console);
            } else {
                create(SetupPlan.parse(nodes), instructions, console);
            }
            return 0;
        } catch (IllegalArgumentException wrong) {
            throw new CommandFailedException(String.valueOf(wrong.getMessage()));
        } catch (IOException failed) {
            throw new CommandFailedException("cannot write the files of " + folder + ": " + failed);
        }
    }

    private static void create(SetupPlan plan, Instructions instructions, Console console) throws IOException {
        try (NewFolder made = newFolder(instructions.folder())) {
            console.err().println("Creating keys and certificates ...");
            Setup.Secrets secrets = new Setup(new SecureRandom()).create(plan, made);
            instructions.afterSetup(plan, secrets).forEach(console.out()::println);
        }
    }

    private static void add(Addition addition, Instructions instructions, Console console) throws IOException {
        console.err().println("Creating keys and certificates ...");
        addition.write(new Setup(new SecureRandom()), InitCommand::newFolder);
        instructions.afterAddition(addition).forEach(console.out()::println);
    }

    private static void renew(CertificateRenewal renewal, Instructions instructions, Console console)
            throws IOException {
        Optional<Addition> addition = renewal.addition();
        // The addition comes first, so that its failure records no node without a directory.
        if (addition.isPresent()) {
            addition.get().write(new Setup(new SecureRandom()), InitCommand::newFolder);
        }
        RenewalFolders renewals = new RenewalFolders(renewal.folder());
        Path target = renewals.next(LocalDate.ofInstant(console.wall().instant(), ZoneId.systemDefault()));
        try (NewFolder made = newFolder(target)) {
            renewal.write(made);
            if (renewals.archiveReplacedBy(target)) {
                console.out().println("The files of earlier renewals are now in " + renewals.archive() + ".");
            }
            console.out()
                    .println("Copy the files of each node in " + target
                            + " over those in its directory. A running node reads them within 10 s.");
        }
        for (String name : renewal.newNames()) {
            console.warn("added " + name + " as a new node. If the name is a mistake, delete its line in "
                    + renewal.folder().resolve(SetupPlan.FILE));
        }
        if (addition.isPresent()) {
            console.out().println("A new node has a complete directory of its own, and joins in these steps.");
            instructions.afterAddition(addition.get()).forEach(console.out()::println);
        }
    }

    /** Creates a folder that is deleted if the command fails or the user stops it. */
    private static NewFolder newFolder(Path folder) {
        NewFolder made = NewFolder.at(folder);
        Runtime.getRuntime().addShutdownHook(new Thread(made::close, "clean up"));
        return made;
    }
}
