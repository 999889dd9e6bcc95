package io.rollcall.benchmarks.micro;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.InProcess;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.replication.replica.LastList;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.files.PrivateFile;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.restart.ListFile;
import io.rollcall.server.registry.restart.ListKeeper;
import io.rollcall.server.registry.restart.ListRestorer;
import io.rollcall.server.registry.restart.RestartGrace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Writes and restores the last list. The file is in the working directory, which should be on a real disk. */
@State(Scope.Benchmark)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(value = 1, jvmArgsAppend = "-Xmx2g")
public class LastListBenchmark extends MicroBenchmark {
    private static final int PER_APPLICATION = 100;
    private static final ListFile.Address ADDRESS = new ListFile.Address(8761, false);

    @Param({"1000", "100000"})
    int instances = PER_APPLICATION;

    private final LastTimer loop = new LastTimer();
    private Fleet fleet = new Fleet(1, 1);
    private InProcess node = new InProcess();
    private Path folder = Path.of("");
    private long dirty = Fleet.DIRTY;

    /** Runs tasks at once, and the latest timer when the benchmark asks for it. */
    private static final class LastTimer implements Loop {
        private Runnable due = () -> {};

        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
            due = task;
            return () -> {};
        }
    }

    @Setup(Level.Trial)
    public void fill() throws IOException {
        folder = Files.createTempDirectory(Path.of("."), "last-list");
        fleet = new Fleet(instances / PER_APPLICATION, PER_APPLICATION);
        node = new InProcess();
        node.registerAll(fleet);
        keeper(node).start();
    }

    @TearDown(Level.Trial)
    public void delete() throws IOException {
        PrivateFile.delete(folder);
    }

    private Config config() {
        return Config.of(Map.of("data-dir", folder.toString()));
    }

    private ListFile file() {
        return new ListFile(config(), InstantSource.system());
    }

    private ListKeeper keeper(InProcess of) {
        return new ListKeeper(
                file(),
                ADDRESS,
                config(),
                of.replica().lastList(),
                new RestartGrace(config(), loop::nanos),
                loop,
                new UnsavedFiles());
    }

    /** Includes forcing the change to the disk. */
    @Benchmark
    public void writeOneChange() {
        RegisteredInstance changed =
                new RegisteredInstance(fleet.instance(0).withLastDirtyTimestamp(++dirty), Registration.NONE);
        node.registry().apply(new Change.Register(changed, null), Caller.NODE);
        loop.due.run();
    }

    /** The only step of a write that holds the replica's lock. */
    @Benchmark
    @OutputTimeUnit(TimeUnit.MICROSECONDS)
    public Optional<LastList.Changes> takeChanges() {
        return node.replica().lastList().takeChanges();
    }

    @Benchmark
    public void writeAll() {
        ListKeeper keeper = keeper(node);
        keeper.start();
        keeper.close();
    }

    @Benchmark
    public InProcess restore() {
        InProcess restarted = new InProcess();
        LastList list = restarted.replica().lastList();
        list.expect();
        new ListRestorer(file(), ADDRESS, config(), list).load();
        list.settle(Set.of());
        if (list.rememberedCount() != instances) {
            throw new IllegalStateException("the list was not restored");
        }
        return restarted;
    }
}
