package io.rollcall.server.process;

import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** A version of Rollcall. The jar of the last release is in the folder that {@code -Dreleases} names. */
public enum RollcallJar {
    FIRST("703d07b"),
    SECOND("80f284d7"),
    THIRD("d8c23127"),
    FOURTH("a1d8fab2"),
    FIFTH("82508503"),
    SIXTH("9d7bd99d"),
    SEVENTH("99e78bdc"),
    /** The last release. Of earlier ones, tests have only the recorded data. */
    LAST("29e053fa"),
    CURRENT("");

    private final String commit;

    RollcallJar(String commit) {
        this.commit = commit;
    }

    /** The number of the release. */
    public int number() {
        return List.of(values()).indexOf(this) + 1;
    }

    /** Returns the arguments of {@code java} that run this version. Skips the test if its jar is missing. */
    public List<String> program() {
        if (this == CURRENT && System.getProperty("rollcall.jar") == null) {
            return List.of("-cp", System.getProperty("java.class.path"), "io.rollcall.server.Main");
        }
        Path jar = file();
        List<String> program = List.of("-jar", jar.toString());
        return StartArchive.speedUp(program, jar, RollcallJar::exercise);
    }

    /** Skips the test if the jar is missing. */
    public Path file() {
        return this == CURRENT
                ? Needs.file(Path.of(System.getProperty("rollcall.jar")), "mvn -DskipTests package")
                : Needs.file(
                        Path.of(System.getProperty("releases", "../target/releases"), "rollcall-" + commit + ".jar"),
                        ".ci/build-releases");
    }

    /** Unpacks the files that this release wrote. The script {@code record} beside the archives describes them. */
    public void unpackData(Path folder) throws IOException {
        try (ZipFile zip = new ZipFile("src/test/resources/fixtures/releases/" + commit + ".zip")) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Path file = folder.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.copy(zip.getInputStream(entry), file);
                }
            }
        }
    }

    /** Starts this version through the command {@code launcher}, which executes the rest of its arguments. */
    public TestProcess start(Path folder, List<String> launcher, List<String> javaOptions, List<String> words) {
        return TestProcess.java(
                folder,
                launcher,
                Stream.of(javaOptions, program(), words).flatMap(List::stream).toList());
    }

    /** Starts a command of this version in a folder, and returns at once. */
    public TestProcess start(Path folder, String... words) {
        return start(folder, List.of(), List.of(), List.of(words));
    }

    /** Loads the classes of a member of a cluster, whose only peer is itself. */
    private static TestProcess exercise(List<String> program, Path folder) {
        int port = Ports.free();
        ShowsInstances self = ShowsInstances.at("http://127.0.0.1:" + port);
        List<String> arguments = new ArrayList<>(program);
        arguments.addAll(List.of("serve", "--name=a", "--port=" + port, "--peers=" + self.url()));
        arguments.add("--cluster-secret-file=" + RollcallProcess.secretFile(folder));
        arguments.add("--raft.members=a@127.0.0.1:" + Ports.free());
        TestProcess node = TestProcess.javaIn(folder, arguments);
        Eventually.until("a ready node", self::isReady);
        new LedgerEntry("entry", 1).awaitPut(self);
        FleetInstance.of("instance", Duration.ofMinutes(1)).register(self);
        List.of("/eureka/apps", "/api/v1/cluster", "/api/v1/raft").forEach(self::read);
        return node;
    }
}
