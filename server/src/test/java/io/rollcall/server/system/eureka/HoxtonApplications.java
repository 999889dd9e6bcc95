package io.rollcall.server.system.eureka;

import io.rollcall.server.process.Shell;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the applications of {@code resources/hoxton} on a copy of Java 8, whose trust store a test may change. */
final class HoxtonApplications implements AutoCloseable {
    /** Short intervals, and time-outs that a busy machine does not reach. */
    private static final List<String> TIMES = List.of(
            "eureka.client.registry-fetch-interval-seconds=1",
            "eureka.instance.lease-renewal-interval-in-seconds=2",
            "eureka.client.eureka-server-read-timeout-seconds=30",
            "eureka.server.peer-node-read-timeout-ms=30000",
            "eureka.server.peer-node-connect-timeout-ms=30000",
            "eureka.server.use-read-only-response-cache=false",
            "eureka.server.response-cache-auto-expiration-in-seconds=1",
            "ribbon.ServerListRefreshInterval=500",
            "ribbon.ReadTimeout=30000",
            "hystrix.command.default.execution.timeout.enabled=false");

    private final Shell shell;
    private final Path javaHome;

    /** Compiles the applications into their working directory. Skips the test without Java 8 or the libraries. */
    HoxtonApplications(Path folder) throws IOException {
        String jdk = System.getenv().getOrDefault("JAVA8_HOME", "");
        Needs.that(
                !jdk.isEmpty() && Files.isExecutable(Path.of(jdk, "bin", "javac")),
                "JAVA8_HOME names no JDK 8. Install one: micromamba create -p FOLDER -c conda-forge openjdk=8");
        Path libraries = Needs.file(
                Path.of("reference/hoxton/target/spring-eureka.classpath"), "mvn -f server/reference/hoxton package");
        String classPath =
                "classes" + File.pathSeparator + Files.readString(libraries).strip();
        javaHome = folder.resolve("jre");
        shell = new Shell(folder);
        shell.environment.put("JAVA_HOME", javaHome.toString());
        shell.environment.put("CLASSPATH", classPath);
        Path source = Path.of("src/test/resources/hoxton/Applications.java").toAbsolutePath();
        run("cp -RL \"$JAVA8_HOME/jre\" jre");
        run("mkdir classes; \"$JAVA8_HOME/bin/javac\" -proc:none -d classes '" + source + "'");
    }

    void run(String command) {
        shell.run(command);
    }

    /** Starts an application, and waits until it listens. Each property has the form {@code key=value}. */
    TestProcess start(String application, String id, String host, int port, List<String> properties) {
        List<String> command = new ArrayList<>(TestProcess.JAVA);
        command.set(0, javaHome.resolve("bin/java").toString());
        command.addAll(List.of("hoxton.Applications", application));
        List<String> identity = List.of(
                "spring.application.name=" + application.toLowerCase(Locale.ROOT),
                "server.address=" + host,
                "server.port=" + port,
                "eureka.instance.hostname=" + host,
                "eureka.instance.ip-address=" + host,
                "eureka.instance.instance-id=" + id);
        Stream.of(identity, TIMES, properties).flatMap(List::stream).forEach(each -> command.add("--" + each));
        TestProcess process = shell.start(command);
        process.awaitLine(Pattern.compile("Tomcat started on port"), Eventually.PATIENCE.multipliedBy(2));
        return process;
    }

    @Override
    public void close() {
        shell.close();
        System.out.println(shell.outputs());
    }
}
