package io.rollcall.raft.processes;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.PeerSecurity;
import io.rollcall.raft.model.RaftEnvironment;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.raft.processes.disk.FaultyDisk;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Runs a member as a separate process, so that a test can kill it. Each line of the input is a request,
 * {@code number what key ...}. Each line of the output is an answer, {@code number ...}. Answers may come in any order.
 */
final class StoreProcess {
    private final RaftStore store;
    private final PrintStream answers;

    private Reads reads;

    private StoreProcess(RaftStore store, Reads reads, PrintStream answers) {
        this.store = store;
        this.reads = reads;
        this.answers = answers;
    }

    /** How the member answers consistent reads. */
    enum Reads {
        BY_BARRIER,
        /** From memory: a planted fault that the tests must find. */
        AT_ONCE
    }

    /**
     * Runs the member until its input ends.
     *
     * @param args id, directory, {@code id=port,...}, a name of {@link Reads}
     */
    public static void main(String[] args) throws IOException {
        PrintStream answers = System.out;
        // Logs and other output go to the standard error, because the test parses the standard output.
        System.setOut(System.err);
        List<Member> members = new ArrayList<>();
        for (String member : args[2].split(",", -1)) {
            String[] parts = member.split("=", -1);
            members.add(new Member(parts[0], "127.0.0.1", Integer.parseInt(parts[1])));
        }
        RaftSettings settings = new RaftSettings(
                args[0],
                "test",
                Path.of(args[1]),
                members,
                PeerSecurity.LOOPBACK_ONLY,
                Duration.ofMillis(300),
                new RaftSettings.Limits(16L << 20, 1_000_000, 300, 50),
                null,
                false);
        RaftStore store = RaftStore.open(
                settings, RaftEnvironment.of(InstantSource.system(), new SecureRandom(), Stores.hosts()));
        new StoreProcess(store, Reads.valueOf(args[3]), answers).serve();
        // The test that started this process has ended.
        Runtime.getRuntime().halt(0);
    }

    private void serve() throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", -1);
            CompletableFuture<?> _ = answer(words).thenAccept(said -> say(words[0], said));
        }
    }

    private void say(String number, String said) {
        synchronized (answers) {
            answers.println(number + " " + said);
            answers.flush();
        }
    }

    private CompletableFuture<String> answer(String[] words) {
        return switch (words[1]) {
            case "write" ->
                told(store.propose(
                        Command.register(instance(words[2], words[3], Integer.parseInt(words[4])), Expected.ANYTHING)));
            case "create" -> told(store.propose(Command.register(instance(words[2], words[3], 0), Expected.ABSENT)));
            case "swap" ->
                told(store.propose(
                        Command.update(instance(words[2], words[3], 0), Expected.version(Long.parseLong(words[4])))));
            case "cancel" -> told(store.propose(new Command.Cancel(key(words[2]), Expected.ANYTHING)));
            case "read" -> read(words[2]);
            case "reads" -> {
                reads = Reads.valueOf(words[2]);
                yield CompletableFuture.completedFuture("done");
            }
            case "hang-disk" -> {
                FaultyDisk.hang();
                yield CompletableFuture.completedFuture("done");
            }
            case "status" -> CompletableFuture.completedFuture(status());
            case "all" -> CompletableFuture.completedFuture(all());
            default -> CompletableFuture.completedFuture("what?");
        };
    }

    private CompletableFuture<String> read(String id) {
        return reads == Reads.AT_ONCE
                ? CompletableFuture.completedFuture(stored(id))
                : store.barrier().thenApply(result -> result instanceof ProposeResult.Committed ? stored(id) : "fail");
    }

    private static CompletableFuture<String> told(CompletableFuture<ProposeResult> asked) {
        return asked.thenApply(result -> {
            if (result instanceof ProposeResult.Committed done) {
                return "done " + done.version();
            }
            if (result instanceof ProposeResult.Conflict || result instanceof ProposeResult.Missing) {
                return "not";
            }
            if (result instanceof ProposeResult.DiskFull) {
                return "full";
            }
            return result instanceof ProposeResult.NoQuorum none && none.fate() == ProposeResult.Fate.UNKNOWN
                    ? "unknown"
                    : "fail";
        });
    }

    private String status() {
        StoreStatus now = store.status();
        return now.state() + " " + now.role() + " " + now.seq() + " " + now.term() + " " + now.snapshotIndex() + " "
                + now.appliedIndex();
    }

    private String stored(String id) {
        PersistentEntry entry = store.get(key(id));
        return entry == null ? "nothing" : "stored " + value(entry) + " " + entry.version();
    }

    /** All entries, decoded: {@code seq key=value:version ...}. */
    private String all() {
        var copy = store.copy();
        return copy.seq()
                + copy.entries().stream()
                        .sorted(Comparator.comparing(entry -> entry.key().id()))
                        .map(entry -> " " + entry.key().id() + "=" + value(entry) + ":" + entry.version())
                        .collect(Collectors.joining());
    }

    private static String value(PersistentEntry entry) {
        Map<String, String> metadata = entry.instance().metadata();
        String value = String.valueOf(metadata.get("value"));
        String filler = metadata.getOrDefault("filler", "");
        return instance(entry.key().id(), value, filler.length()).equals(entry.instance()) ? value : "broken";
    }

    private static InstanceKey key(String id) {
        return new InstanceKey("DB", id);
    }

    /** Derives the whole instance from the value, so that a damaged entry is noticed. */
    private static Instance instance(String id, String value, int fillerLength) {
        String filler = (value + "-").repeat(fillerLength / (value.length() + 1) + 1);
        return Instance.of("DB", id, id + ".example", "10.0.0.1", new Port(5432, true))
                .withMetadata(Map.of("value", value, "filler", filler.substring(0, fillerLength)));
    }
}
