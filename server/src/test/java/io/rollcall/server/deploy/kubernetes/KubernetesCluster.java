package io.rollcall.server.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/** A Kubernetes cluster of one node. It has no link to this process's network, so scripts and clients run on that node. */
final class KubernetesCluster implements AutoCloseable {
    /** The limit of a rollout or of an image's build on a busy machine. */
    static final Duration PATIENCE = Duration.ofMinutes(15);

    private static final String SCRIPT = "src/test/kubernetes/cluster";

    /** The cluster's users cannot read the Maven repository in the home of root. */
    private static final String COPY_CLASSES = """
            mkdir "$STATE"/desk/{classes,jars}
            IFS=:
            for entry in $1; do
              if [ -d "$entry" ]; then cp -rn "$entry"/. "$STATE/desk/classes"; fi
              if [ -f "$entry" ]; then cp "$entry" "$STATE/desk/jars/$((++number + 1000)).jar"; fi
            done
            chmod -R a+rX "$STATE"/desk/{classes,jars}
            """;

    private static final String DESCRIBE = """
            kubectl get pods -A
            kubectl get events -A --field-selector type=Warning | tail -n 20
            tail -n 30 /var/log/pods/*/*/*.log
            """;

    private final Path state = Path.of("/tmp", "rollcall-cluster-" + UUID.randomUUID());
    private final TestProcess process;

    /** Starts the cluster, and returns at once. Skips the test if this machine cannot run it. */
    KubernetesCluster() {
        Needs.root("start a kubelet");
        for (String program : List.of("mmdebstrap", "buildah", "dpkg-scanpackages")) {
            Needs.program(program, "apt-get install mmdebstrap buildah dpkg-dev");
        }
        TestProcess check = onMachine(SCRIPT + " check");
        Needs.that(check.awaitEnd(PATIENCE) == 0, check.output());
        // If this JVM dies, the script outlives its shell, reads the end of its input, and removes the cluster.
        process = onMachine(SCRIPT + " run; exit");
    }

    void awaitReady() {
        process.awaitLine(Pattern.compile("The cluster is ready"), PATIENCE);
        awaitSuccess(onMachine(COPY_CLASSES, System.getProperty("java.class.path")));
    }

    /** Builds and imports the image of an archive, and copies the archive to {@code TAG.tar.gz}. */
    void load(Path archive, String tag) {
        String script = """
                src/test/kubernetes/image target/images "$2" $3
                $1 exec ctr -n k8s.io images import - <target/images/$3.tar
                install -m 644 "$2" "$STATE/desk/$3.tar.gz"
                """;
        awaitSuccess(onMachine(script, SCRIPT, archive.toString(), tag));
    }

    /** Unpacks a loaded archive where the manual expects it. */
    void unpack(String tag) {
        run("rm -rf rollcall-0.9.0; mkdir rollcall-0.9.0; tar xf " + tag
                + ".tar.gz --no-same-owner -C rollcall-0.9.0 --strip-components 1");
    }

    /** Starts a script on the node. It ends with the cluster at the latest. */
    TestProcess start(String script) {
        String setUp = "export JAVA_HOME='%s' PATH=$PWD/rollcall-0.9.0/bin:$PATH ROLLCALL_JAVA_OPTS=-Xshare:auto\n"
                .formatted(System.getProperty("java.home"));
        return onMachine("exec " + SCRIPT + " exec bash -ec \"$1\"", setUp + script);
    }

    /** Returns the command that runs a test class on the node. */
    static String java(Class<?> main) {
        return String.join(" ", TestProcess.JAVA)
                + " -Dsun.net.inetaddr.ttl=1 -Dorg.springframework.boot.logging.LoggingSystem=none"
                + " -cp classes$(printf :%s jars/*) " + main.getName();
    }

    /** Runs a script on the node, and returns its output. Fails if its exit status is not 0. */
    String run(String script) {
        return awaitSuccess(start(script));
    }

    /** Repeats a command until it succeeds. */
    void await(String command) {
        run("until " + command + "; do ((SECONDS < 300)); sleep 2; done");
    }

    void write(String file, String text) {
        run("cat >" + file + " <<'END'\n" + text + "\nEND");
    }

    /** Returns the state and the last log lines of all pods. */
    String describe() {
        TestProcess script = start(DESCRIBE);
        script.awaitEnd(PATIENCE);
        return script.output();
    }

    private String awaitSuccess(TestProcess script) {
        assertThat(script.awaitEnd(PATIENCE))
                .as(() -> script.output() + "\n" + describe())
                .isZero();
        return script.output();
    }

    private TestProcess onMachine(String script, String... arguments) {
        ProcessBuilder shell = new ProcessBuilder("bash", "-ec", script, "bash").redirectErrorStream(true);
        shell.command().addAll(List.of(arguments));
        shell.environment().put("STATE", state.toString());
        return TestProcess.start(shell, System.out::println);
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            process.say("stop");
            assertThat(process.awaitEnd(PATIENCE)).as(process::output).isZero();
        }
    }
}
