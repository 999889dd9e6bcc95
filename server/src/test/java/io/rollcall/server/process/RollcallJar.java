package io.rollcall.server.process;

import java.util.stream.Stream;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A version of Rollcall. The jars of earlier ones are in the folder that {@code -Dreleases} names. */
public enum RollcallJar {
    FIRST("703d07b"),
    PREVIOUS("80f284d7"),
    CURRENT("");

    private final String commit;

    RollcallJar(String commit) {
        this.commit = commit;
    }

    /** Returns the arguments of {@code java} that run this version. Skips the test if its jar is missing. */
    public List<String> program() {
        if (this == CURRENT && System.getProperty("rollcall.jar") == null) {
            return List.of("-cp", System.getProperty("java.class.path"), "io.rollcall.server.Main");
        }
        Path jar = this == CURRENT
                ? Needs.file(Path.of(System.getProperty("rollcall.jar")), "mvn -DskipTests package")
                : Needs.file(
                        Path.of(System.getProperty("releases", "../target/releases"), "rollcall-" + commit + ".jar"),
                        ".ci/build-releases");
        List<String> program = List.of("-jar", jar.toString());
        return StartArchive.speedUp(program, jar, RollcallJar::exercise);
    }

    /** @param launcher the command in front of {@code java} */
public TestProcess start(Path folder, List<String> launcher, List<String> javaOptions, List<String> words) {
return TestProcess.java(folder, launcher, Stream.of(javaOptions, program(), words).flatMap(List::stream).toList());
}

/** Starts a command of this version in a folder, and returns at once. */
public TestProcess start(Path folder, String... words) {
return start(folder, List.of(), List.of(), List.of(words));
}

/** Loads the classes of a node, with those of Raft. */
    private static TestProcess exercise(List<String> program, Path folder) {
        int port = Ports.free();
        List<String> arguments = new ArrayList<>(program);
        arguments.addAll(List.of("serve", "--port=" + port));
        TestProcess node = TestProcess.javaIn(folder, arguments);
        String body = InstanceBody.up("DB", "db-1").json();
        Eventually.until("a persistent write", () -> HttpTarget.at(port)
                .trySend("POST", "/eureka/apps/DB?ephemeral=false", body, Eventually.PATIENCE)
                .isGood());
        return node;
    }
}
