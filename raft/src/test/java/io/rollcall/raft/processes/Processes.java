package io.rollcall.raft.processes;

import io.rollcall.raft.processes.StoreProcess.Reads;
import io.rollcall.raft.processes.disk.FaultyDisk;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/** Three members as processes, with the text protocol to control them and the links between them. */
final class Processes implements AutoCloseable {
    /** The answer for a member that does not run. The request certainly had no effect. */
    static final String NOT_SENT = "fail";

    /** Longer than a store takes for any answer. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private static final List<String> JVM_FLAGS = List.of(
            "-Xmx160m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xshare:auto",
            "-Dengine.level=" + System.getProperty("engine.level", "ERROR"),
            // Thread dumps go to the standard error, because the test parses the standard output.
            "-XX:+DisplayVMOutputToStderr");

    private final Path directory;
    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private final Map<String, TcpProxy> links = new LinkedHashMap<>();
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private volatile Reads reads = Reads.BY_BARRIER;

    Processes(Path directory) {
        this.directory = directory;
        List<Integer> free = Ports.free(3);
        for (int i = 0; i < free.size(); i++) {
            ports.put("n" + i, free.get(i));
        }
        for (String from : ids()) {
            for (String to : ids()) {
                if (!from.equals(to)) {
                    links.put(from + to, new TcpProxy(ports.getOrDefault(to, 0)));
                }
            }
        }
    }

    /** One process and its pending requests. */
    private static final class Running {
        private final TestProcess process;
        private final Map<String, CompletableFuture<@Nullable String>> waiting = new ConcurrentHashMap<>();
        private final AtomicLong numbers = new AtomicLong();

        Running(ProcessBuilder program) {
            process = TestProcess.start(program, this::answered);
            // Pending requests stay unanswered, as with a real crash.
            CompletableFuture<?> _ =
                    process.ended().thenRun(() -> waiting.values().forEach(asked -> asked.complete(null)));
        }

        private void answered(String line) {
            int space = line.indexOf(' ');
            CompletableFuture<@Nullable String> asked = waiting.remove(line.substring(0, Math.max(0, space)));
            if (asked != null) {
                asked.complete(line.substring(space + 1));
            }
        }

        @Nullable
        String ask(String what, Duration patience) {
            String number = Long.toString(numbers.incrementAndGet());
            CompletableFuture<@Nullable String> asked = new CompletableFuture<>();
            waiting.put(number, asked);
            if (process.ended().isDone()) {
                return NOT_SENT;
            }
            try {
                process.say(number + " " + what);
                return asked.get(patience.toMillis(), TimeUnit.MILLISECONDS);
            } catch (UncheckedIOException | TimeoutException | ExecutionException none) {
                return null;
            } catch (InterruptedException interrupted) {
                throw new AssertionError(interrupted);
            }
        }
    }

    /** The status that a member reports. */
    record Status(String state, String role, long seq, long term, long snapshotIndex, long appliedIndex) {
        static Status of(String said) {
            String[] words = said.split(" ", -1);
            return new Status(
                    words[0],
                    words[1],
                    Long.parseLong(words[2]),
                    Long.parseLong(words[3]),
                    Long.parseLong(words[4]),
                    Long.parseLong(words[5]));
        }

        /** The vote of a member counts only after its first log entry. */
        boolean isRunning() {
            return state.equals("RUNNING") && appliedIndex >= 0;
        }

        boolean leads() {
            return isRunning() && role.equals("LEADER");
        }
    }

    List<String> ids() {
        return List.copyOf(ports.keySet());
    }

    List<String> idsBut(String id) {
        return ids().stream().filter(other -> !other.equals(id)).toList();
    }

    /** Addresses of the members as one of them sees them. It reaches each other member through a link of its own. */
    private String membersFor(String id) {
        return ids().stream()
                .map(to -> to + "="
                        + (to.equals(id)
                                ? ports.get(id)
                                : Integer.valueOf(link(id, to).port())))
                .collect(Collectors.joining(","));
    }

    TcpProxy link(String from, String to) {
        return Objects.requireNonNull(links.get(from + to), from + to);
    }

    void start(String id) {
        List<String> command = new ArrayList<>();
        command.add(TestProcess.javaHome("java"));
        command.addAll(JVM_FLAGS);
        command.addAll(FaultyDisk.flags(directory.resolve(id)));
        command.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                StoreProcess.class.getName(),
                id,
                directory.resolve(id).toString(),
                membersFor(id),
                reads.name()));
        running.put(
                id,
                new Running(new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.appendTo(
                                directory.resolve(id + ".err").toFile()))));
    }

    /** Sets how all members answer reads, including those started later. */
    void answerReads(Reads how) {
        reads = how;
        running.keySet().forEach(id -> ask(id, "reads " + how));
    }

    /** Starts the members that do not run. */
    void startMissing() {
        ids().stream().filter(id -> !running.containsKey(id)).forEach(this::start);
    }

    /** Starts the members that do not run, and waits until all of them are ready. */
    void startAll() {
        startMissing();
        await().until(this::areAllRunning);
    }

    boolean areAllRunning() {
        return ids().stream()
                .allMatch(id -> status(id).filter(Status::isRunning).isPresent());
    }

    static ConditionFactory await() {
        return Awaitility.await().pollInterval(20, TimeUnit.MILLISECONDS).atMost(Eventually.PATIENCE);
    }

    /** The answer; {@link #NOT_SENT} if the request was not sent; null if the outcome is unknown. */
    @Nullable
    String ask(String id, String what) {
        return ask(id, what, PATIENCE);
    }

    @Nullable
    String ask(String id, String what, Duration patience) {
        Running one = running.get(id);
        return one == null ? NOT_SENT : one.ask(what, patience);
    }

    /** Repeats a request until a member has done it. On a busy machine, the first answer may come too late. */
    void awaitDone(String id, String what) {
        await().until(() -> String.valueOf(ask(id, what)).startsWith("done"));
    }

    Optional<Status> status(String id) {
        return Optional.ofNullable(ask(id, "status", Duration.ofSeconds(1)))
                .filter(said -> !said.equals(NOT_SENT))
                .map(Status::of);
    }

    /**
     * Describes the state of each member after a failed test.
     *
     * @param whole directory for the complete output and the thread dumps of the members
     */
    String report(Path whole) {
        StringBuilder report = new StringBuilder();
        for (String id : ids()) {
            report.append("\n").append(id).append(": ");
            Running one = running.get(id);
            if (one == null || !one.process.isAlive()) {
                report.append(one == null ? "killed" : "ended with " + one.process.awaitEnd(Duration.ofSeconds(1)));
            } else {
                report.append(ask(id, "status", Duration.ofSeconds(1)));
                report.append(dumpsThreads(id) ? "" : ", dumps no threads");
            }
            try {
                Files.createDirectories(whole);
                Files.writeString(whole.resolve(id + ".log"), log(id));
            } catch (IOException full) {
                report.append("\n  ").append(full);
            }
        }
        return report.append("\nsee ").append(whole.toAbsolutePath()).toString();
    }

    private boolean dumpsThreads(String id) {
        signal(id, "QUIT");
        try {
            Awaitility.await().atMost(5, TimeUnit.SECONDS).until(() -> log(id).contains("JNI global refs"));
            return true;
        } catch (ConditionTimeoutException silent) {
            return false;
        }
    }

    private String log(String id) throws IOException {
        return Files.readString(directory.resolve(id + ".err"));
    }

    /** Kills a member with SIGKILL. */
    void kill(String id) {
        Running one = Objects.requireNonNull(running.remove(id), id);
        one.process.kill();
    }

    /** Kills all members as close to the same moment as possible. */
    void killAll() {
        running.values().forEach(one -> ProcessHandle.of(one.process.pid()).ifPresent(ProcessHandle::destroyForcibly));
        List.copyOf(running.keySet()).forEach(this::kill);
    }

    /** From now until its end, the member's disk finishes no forced write. */
    void hangDisk(String id) {
        awaitDone(id, "hang-disk");
    }

    /** Takes from members that were killed what they have not forced, and returns the number of such files. */
    int losePower(List<String> killed) {
        try {
            int files = 0;
            for (String id : killed) {
                files += FaultyDisk.losePower(directory.resolve(id));
            }
            return files;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Sends the signal STOP or CONT to a member. */
    void signal(String id, String name) {
        Objects.requireNonNull(running.get(id), id).process.signal(name);
    }

    /** Changes the links between a member and the others, in both directions. */
    void disturb(String id, Consumer<TcpProxy> how) {
        for (String other : idsBut(id)) {
            how.accept(link(id, other));
            how.accept(link(other, id));
        }
    }

    void heal() {
        links.values().forEach(TcpProxy::heal);
    }

    String leader() {
        return leaderAmong(ids());
    }

    /** Waits until one of these members leads. */
    String leaderAmong(List<String> some) {
        return await().until(() -> findLeader(some), Optional::isPresent).orElseThrow();
    }

    Optional<String> findLeader(List<String> some) {
        return some.stream()
                .filter(id -> status(id).filter(Status::leads).isPresent())
                .findFirst();
    }

    @Override
    public void close() {
        killAll();
        links.values().forEach(TcpProxy::close);
    }
}
