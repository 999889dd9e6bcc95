package io.rollcall.server.system.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts programs with the configurations of the manual. It changes their ports, and adds what the manual leaves out. */
final class ProxyPrograms implements AutoCloseable {

    private static final Path PAGE = Path.of("..", "docs", "dns-and-catalog.md");
    private static final String DNS = "127.0.0.1:8600";
    private static final String NODE = "127.0.0.1:8761";
    static final String CONDA = "micromamba create -p DIR -c conda-forge %s, and add DIR/bin to the PATH";

    private final Path folder;
    private final List<TestProcess> processes = new ArrayList<>();

    ProxyPrograms(Path folder) {
        this.folder = folder;
    }

    /** Returns the one code block of the manual that contains a text. */
    static String documented(String text) throws IOException {
        List<String> blocks = Pattern.compile("(?s)```[^\n]*\n(.*?)```")
                .matcher(Files.readString(PAGE).replace("\r", ""))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .toList();
        assertThat(blocks).as("code blocks with %s", text).hasSize(1);
        return blocks.get(0);
    }

    /** Skips a test before it starts its nodes. */
    static void requireHaproxyAndTraefik() {
        haproxyProgram();
        traefikProgram();
    }

    static Path haproxyProgram() {
        return Needs.program("haproxy", "apt-get install haproxy");
    }

    private static Path traefikProgram() {
        return Needs.program("traefik", CONDA.formatted("traefik"));
    }

    RunningProxy haproxy(List<Integer> dnsPorts) throws IOException {
        return haproxy("orders", dnsPorts, "");
    }

    /** @param resolverLine is added to the section {@code resolvers} */
    RunningProxy haproxy(String app, List<Integer> dnsPorts, String resolverLine) throws IOException {
        int port = Ports.free();
        String servers = dnsPorts.stream()
                .map(dns -> "nameserver n" + dns + " tcp@127.0.0.1:" + dns)
                .collect(Collectors.joining("\n"));
        String backend = documented("server-template")
                .replace("_orders.", "_" + app + ".")
                .replace("nameserver a tcp@" + DNS, servers + "\n" + resolverLine);
        return haproxy(
                port, backend + "frontend front\nmode http\nbind 127.0.0.1:" + port + "\ndefault_backend orders\n");
    }

    /** Starts the load balancer that gives Traefik one address for several nodes. */
    RunningProxy balancer(List<String> nodes) throws IOException {
        int port = Ports.free();
        String text = documented("listen rollcall").replace(NODE, "127.0.0.1:" + port);
        for (int i = 0; i < nodes.size(); i++) {
            text = text.replace("10.0.0." + (i + 1) + ":8761", nodes.get(i));
        }
        return haproxy(port, text);
    }

    private RunningProxy haproxy(int port, String sections) throws IOException {
        Path program = haproxyProgram();
        String defaults =
                "global\nmaxconn 200\ndefaults\nmode http\ntimeout connect 1m\ntimeout client 2m\ntimeout server 2m\n";
        return start(port, program, "-db", "-f", write(port + ".cfg", defaults + sections));
    }

    RunningProxy nginxWithSrv(int dnsPort) throws IOException {
        Path program = find("nginx", "-v", version -> version.matches("(?s).*nginx/1\\.(2[89]|[3-9]\\d)\\..*"));
        return nginx(program, documented("service=orders resolve"), dnsPort);
    }

    RunningProxy nginxWithA(int dnsPort, int backendPort) throws IOException {
        Path program = Needs.program("nginx", "apt-get install nginx");
        return nginx(program, documented("set $orders").replace(":8080", ":" + backendPort), dnsPort);
    }

    private RunningProxy nginx(Path program, String block, int dnsPort) throws IOException {
        int port = Ports.free();
        String folders = Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .map(kind -> kind + "_temp_path " + folder + "/" + kind + ";")
                .collect(Collectors.joining());
        String http = block.replace("listen 8000", "listen 127.0.0.1:" + port).replace(DNS, "127.0.0.1:" + dnsPort);
        // nginx ignores the user unless root starts it. Its default user has no group on Debian.
        String text = "daemon off; user root; pid " + folder
                + "/nginx.pid; error_log stderr; events {}\nhttp { access_log off; " + folders + "\n" + http + "}\n";
        return start(port, program, "-e", "stderr", "-c", write("nginx.conf", text));
    }

    RunningProxy caddy(int dnsPort) throws IOException {
        Path program = Needs.program("caddy", "apt-get install caddy");
        int port = Ports.free();
        String text = "{\nadmin off\nauto_https off\n}\nhttp://:" + port + " {\nbind 127.0.0.1\n"
                + documented("dynamic srv").replace(DNS, "127.0.0.1:" + dnsPort) + "}\n";
        return start(port, program, "run", "--config", write("Caddyfile", text));
    }

    RunningProxy dnsmasq(int dnsPort) throws IOException {
        Path program = Needs.program("dnsmasq", "apt-get install dnsmasq-base");
        int port = Ports.free();
        String text = "no-resolv\nno-hosts\nbind-interfaces\nlisten-address=127.0.0.1\nport=" + port + "\n"
                + documented("server=/rollcall/").replace("#8600", "#" + dnsPort);
        return start(port, program, "--no-daemon", "--conf-file=" + write("dnsmasq.conf", text));
    }

    RunningProxy coredns(int dnsPort) throws IOException {
        Path program = Needs.program("coredns", CONDA.formatted("coredns"));
        int port = Ports.free();
        String text = documented("forward . ")
                .replace("rollcall:53 {", "rollcall:" + port + " {\nbind 127.0.0.1")
                .replace("10.96.0.53:8600", "127.0.0.1:" + dnsPort);
        return start(port, program, "-conf", write("Corefile", text));
    }

    RunningProxy traefik(int nodePort) throws IOException {
        Path program = traefikProgram();
        int port = Ports.free();
        String text = "global: {checkNewVersion: false, sendAnonymousUsage: false}\n"
                + "entryPoints: {web: {address: '127.0.0.1:" + port + "'}}\n"
                + documented("consulCatalog").replace(NODE, "127.0.0.1:" + nodePort);
        return start(port, program, "--configFile=" + write("traefik.yaml", text));
    }

    RunningProxy prometheus(int nodePort) throws IOException {
        Path program = find("prometheus", "--version", version -> !version.contains("debian"));
        int port = Ports.free();
        String text = documented("consul_sd_configs").replace(NODE, "127.0.0.1:" + nodePort);
        return start(
                port,
                program,
                "--config.file=" + write("prometheus.yaml", text),
                "--web.listen-address=127.0.0.1:" + port);
    }

    /** Finds a build of a program that can do more than Debian's, which may come first on the PATH. */
    private static Path find(String name, String versionFlag, Predicate<String> isSuitable) {
        Optional<Path> found = Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .filter(file ->
                        isSuitable.test(TestProcess.run(Eventually.PATIENCE, List.of(file.toString(), versionFlag))))
                .findFirst();
        Needs.that(
                found.isPresent(), "the " + name + " of conda-forge is missing. Install it: " + CONDA.formatted(name));
        return found.orElseThrow();
    }

    /** Runs dig, and returns its output. */
    static String dig(int port, String arguments) {
        return dig("dig @127.0.0.1 -p " + port + " " + arguments);
    }

    static String dig(String commandLine) {
        List<String> command = new ArrayList<>(List.of(commandLine.split(" ", -1)));
        command.set(0, Needs.program("dig", "apt-get install bind9-dnsutils").toString());
        command.addAll(1, List.of("-r", "+time=30"));
        return TestProcess.run(Eventually.PATIENCE, command);
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private RunningProxy start(int port, Path program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy|CONSUL_.*|XDG_.*"));
        builder.environment().put("HOME", folder.toString());
        TestProcess process = TestProcess.start(builder, line -> {});
        processes.add(process);
        return new RunningProxy(port, process).awaitListening();
    }

    /** Stops the programs by SIGTERM, because a killed nginx would leave its worker behind. */
    @Override
    public void close() {
        for (TestProcess process : processes) {
            try {
                process.stop();
            } catch (IllegalStateException killed) {
                System.err.println("a proxy did not stop in time, and was killed");
            }
        }
    }
}
