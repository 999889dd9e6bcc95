package io.rollcall.server.cli.cluster;

import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.StoreStatus.MemberAt;
import io.rollcall.raft.recovery.GroupRecovery;
import io.rollcall.raft.recovery.StoppedMember;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.PasswordPrompt;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rollcall raft recover}: makes a new Raft group from the data of a stopped member. Asks no node. */
@Command(
        name = "recover",
        exitCodeList = {"0:done", "1:not confirmed, so nothing was changed", "2:the data cannot be recovered"},
        description =
                "Creates a new group from the data of a stopped node. Use it only if a majority of the members is "
                        + "permanently lost. Writes that only those members had are lost too.")
final class RecoverCommand implements Subcommand {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    @Parameters(
            arity = "1..*",
            paramLabel = "DIR",
            description =
                    "The directory in data-dir that has the node's name. Copies from other members may follow, and the "
                            + "newest entries are kept.")
    private List<Path> directories = new ArrayList<>();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "The raft.cluster of the new group. Default: the old one and the time.")
    private @Nullable String typedCluster;

    @Option(
            names = "--members",
            paramLabel = "LIST",
            description =
                    "Comma-separated nodes, as name@host:port, that the new group adds once they run without old data. "
                            + "Default: none, so use rollcall raft add.")
    private String typedMembers = "";

    @Option(names = "--yes", description = "Does not ask for a confirmation.")
    private boolean yes;

    @Override
    public int run(Console console) {
        List<Path> folders = directories.stream()
                .map(folder -> folder.toAbsolutePath().normalize())
                .toList();
        List<Member> members = Keys.RAFT_MEMBERS.read(typedMembers, "flag --members");
        String time = TIME.format(console.wall().instant());
        try (GroupRecovery recovery = GroupRecovery.open(folders)) {
            StoppedMember member = recovery.member();
            String cluster = Keys.RAFT_CLUSTER.read(
                    Objects.requireNonNullElse(
                            typedCluster, member.cluster().replaceFirst("-\\d{8}-\\d{6}$", "") + "-" + time),
                    "flag --cluster");
            if (cluster.equals(member.cluster())) {
                throw new CommandFailedException("--cluster has to differ from the name of the old group, "
                        + member.cluster() + ": members of that one may come back");
            }
            Path old = member.directory().resolve("before-recovery-" + time);
            describe(recovery, console.out());
            console.out()
                    .println(member.id() + " becomes the only member of a new group, " + cluster
                            + ".\nIts old files stay in " + old + ".");
            if (!yes && !isConfirmed(console)) {
                console.warn("nothing was changed, because the answer was not yes");
                return 1;
            }
            List<Member> invited = members.stream()
                    .filter(one -> !one.id().equals(member.id()))
                    .toList();
            recovery.run(cluster, invited, old);
            printNextSteps(recovery, cluster, invited, console.out());
            return 0;
        } catch (FileSystemException failed) {
            throw new CommandFailedException(
                    "cannot recover the group: " + failed.getFile() + ": " + TextFile.reason(failed));
        } catch (IOException | IllegalArgumentException failed) {
            throw new CommandFailedException("cannot recover the group: " + failed.getMessage());
        }
    }

    private static void describe(GroupRecovery recovery, PrintWriter out) {
        TextTable table = new TextTable("MEMBER", "ENTRIES", "LAST WRITE", "LOG", "DIRECTORY");
        for (StoppedMember survivor : recovery.survivors()) {
            table.add(
                    survivor.id(),
                    Integer.toString(survivor.state().entries().size()),
                    lastWrite(survivor),
                    "entry " + survivor.index() + " of term " + survivor.term(),
                    survivor.directory().toString());
        }
        table.print(out);
        out.println();
        StoppedMember newest = recovery.newest();
        if (newest.applied() > newest.index()) {
            out.println("The log of " + newest.id() + " is damaged: it had entries up to " + newest.applied() + ".");
        }
        Set<String> found = recovery.survivors().stream().map(StoppedMember::id).collect(Collectors.toSet());
        String lost = recovery.others().stream()
                .map(MemberAt::id)
                .filter(id -> !found.contains(id))
                .collect(Collectors.joining(", "));
        out.println("The entries of " + newest.id() + " are kept.");
        if (!lost.isEmpty()) {
            out.println("Later writes that only " + lost
                    + " had are lost. If you have a copy of such a directory, name it too.");
        }
    }

    private static String lastWrite(StoppedMember survivor) {
        return survivor.lastWrite()
                .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
                .orElse("none");
    }

    private static boolean isConfirmed(Console console) {
        console.out()
                .print("Recover only one member, and only if the others are lost for good. Type yes to continue: ");
        console.out().flush();
        return PasswordPrompt.firstLine(System.in).strip().equalsIgnoreCase("yes");
    }

    private static void printNextSteps(GroupRecovery recovery, String cluster, List<Member> invited, PrintWriter out) {
        out.println("Done. Next:");
        out.println("1. Set raft.cluster: " + cluster + " in the settings of every node.");
        out.println("2. Start " + recovery.member().id() + ".");
        if (!invited.isEmpty()) {
            out.println(
                    "3. Start the other nodes without their old directories of persistent entries. They are added.");
        } else if (!recovery.others().isEmpty()) {
            out.println("3. Start each other node without its old directory of persistent entries, and add it:");
            recovery.others()
                    .forEach(other -> out.println("   rollcall raft add " + other.id() + "@" + other.address()));
        }
    }
}
