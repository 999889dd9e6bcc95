package io.rollcall.server.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.CommandProcess;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.cluster.settings.SettingDifferences;
import io.rollcall.server.cluster.settings.SharedValue;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.config.Config;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class InitCommandTest {
    /** What one run for a cluster has written. */
    private static Path cluster = Path.of(".");

    private static CommandRun run = new CommandRun(0, "", "");

    @TempDir
    Path folder = Path.of(".");

    @BeforeAll
    static void createCluster(@TempDir Path shared) {
        cluster = shared.resolve("secured");
        run = init(cluster, "a=Registry-1.Example.org.,10.0.0.5", "b=[2001:db8::6]:9000", "c=10.0.0.7")
                .expect(0);
    }

    private static CommandRun init(Path folder, String... arguments) {
        return CommandRun.of(List.of("init", "--folder", folder.toString()), arguments);
    }

    private static X509Certificate certificate(Path file) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private static List<Object> hosts(Path file) throws IOException, GeneralSecurityException {
        Collection<List<?>> names = Objects.requireNonNull(certificate(file).getSubjectAlternativeNames());
        return names.stream().<Object>map(name -> name.get(1)).toList();
    }

    private static List<Path> in(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.toList();
        }
    }

    @Test
    void certificates_name_all_hosts_and_have_the_authority_of_their_port() throws Exception {
        assertThat(hosts(cluster.resolve("a/certificate.pem")))
                .contains("registry-1.example.org", "10.0.0.5", "localhost", "127.0.0.1");
        assertThat(hosts(cluster.resolve("b/raft-certificate.pem"))).containsExactly("2001:db8:0:0:0:0:0:6");

        X509Certificate https = certificate(cluster.resolve("clients/trusted.pem"));
        X509Certificate raft = certificate(cluster.resolve("c/raft-trusted.pem"));
        certificate(cluster.resolve("a/certificate.pem")).verify(https.getPublicKey());
        certificate(cluster.resolve("b/raft-certificate.pem")).verify(raft.getPublicKey());
        assertThat(raft.getPublicKey()).isNotEqualTo(https.getPublicKey());
    }

    @Test
    void only_the_owner_can_read_the_files_except_those_for_clients() throws IOException {
        for (Path file : in(cluster)) {
            boolean forClients = file.endsWith("trusted.p12") || file.endsWith("clients/trusted.pem");
            String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
            assertThat(mode)
                    .as(file.toString())
                    .startsWith(forClients ? "rw-" : Files.isDirectory(file) ? "rwx------" : "rw-------");
        }
        assertThat(in(cluster)).hasSize(2 + 3 * 10 + 3 + 4);
    }

    @Test
    void git_adds_none_of_the_files() throws IOException {
        Needs.program("git", "apt-get install git");
        init(folder.resolve("secured"), "a=10.0.0.5").expect(0);
        Files.writeString(folder.resolve("other"), "");
        TestProcess.run(Eventually.PATIENCE, List.of("git", "init", folder.toString()));

        String added =
                TestProcess.run(Eventually.PATIENCE, List.of("git", "-C", folder.toString(), "add", "--verbose", "."));

        assertThat(added).contains("other").hasLineCount(1);
    }

    @Test
    void the_nodes_share_secret_and_access_file_and_name_each_other() throws IOException {
        assertThat(cluster.resolve("a/cluster-secret")).hasSameTextualContentAs(cluster.resolve("b/cluster-secret"));
        assertThat(cluster.resolve("a/access")).hasSameTextualContentAs(cluster.resolve("c/access"));
        assertThat(cluster.resolve("b/rollcall.yaml"))
                .content()
                .contains(
                        "\nport: 9000\n",
                        "\naccess.strict-vips: true\n",
                        "\npeers: https://registry-1.example.org:8761,https://[2001:db8::6]:9000,https://10.0.0.7:8761\n",
                        "\nraft.members: a@registry-1.example.org:9761,b@[2001:db8::6]:10000,c@10.0.0.7:9761\n");
    }

    @Test
    void the_output_has_the_lines_for_a_spring_application_with_a_secret_that_the_nodes_know() throws Exception {
        List<String> lines = run.out().lines().toList();
        String url = lines.get(lines.indexOf("eureka.client.tls.enabled=true") - 1);
        assertThat(url).matches("eureka\\.client\\.service-url\\.defaultZone=https://clients:[\\w-]{43}@\\S+/eureka/");
        String secret = url.replaceFirst(".*?clients:", "").substring(0, 43);
        AccessFile.Entry clients =
                AccessFile.read(cluster.resolve("a/access")).entries().get(0);
        assertThat(clients.secret().matches(secret)).isTrue();

        assertThat(lines)
                .containsSequence(
                        url.replaceFirst("[^=]+", "spring.cloud.rollcall.servers"),
                        "spring.cloud.rollcall.trusted-file=trusted.pem");

        KeyStore trusted =
                KeyStore.getInstance(cluster.resolve("clients/trusted.p12").toFile(), "rollcall".toCharArray());
        assertThat(lines)
                .contains(
                        "eureka.client.tls.trust-store-password=rollcall",
                        "eureka.client.tls.key-store=file:trusted.p12");
        assertThat(trusted.getCertificate("rollcall")).isEqualTo(certificate(cluster.resolve("clients/trusted.pem")));
    }

    @Test
    void nothing_is_overwritten() throws IOException {
        Path taken = Files.createDirectory(folder.resolve("secured"));

        init(taken, "a=10.0.0.5").expectFailure(2, taken + " exists already");

        assertThat(in(folder)).containsExactly(folder, taken);
    }

    @Test
    void a_renewed_node_has_a_new_key_and_keeps_its_authority_and_port() throws Exception {
        Path own = folder.resolve("secured");
        init(own, "a=10.0.0.5:8443").expect(0);

        init(own, "--renew", "a=10.0.0.9").expect(0);

        Path certificate = in(own).stream()
                .filter(file -> file.toString().matches(".*/renewed-[0-9-]+/a/certificate.pem"))
                .findFirst()
                .orElseThrow();
        certificate(certificate)
                .verify(certificate(own.resolve("clients/trusted.pem")).getPublicKey());
        assertThat(hosts(certificate)).contains("10.0.0.9").doesNotContain("10.0.0.5");
        assertThat(certificate(certificate).getPublicKey())
                .isNotEqualTo(certificate(own.resolve("a/certificate.pem")).getPublicKey());
        assertThat(own.resolve("authority/nodes")).hasContent("a=10.0.0.9:8443\n");
        assertThat(init(folder.resolve("none"), "--renew").err()).contains("--folder names the directory that init");
    }

    /** Returns a copy of the cluster's folder, which a test may change. */
    private Path copyOfCluster() throws IOException {
        Path copy = folder.resolve("it's secured");
        for (Path file : in(cluster)) {
            Files.copy(file, copy.resolve(cluster.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
        }
        return copy;
    }

    @Test
    void a_renewal_refuses_a_bare_unknown_name_and_writes_nothing() throws Exception {
        Path own = copyOfCluster();
        init(own, "--renew", "d").expectFailure(2, "'d' does not have the form NAME=HOST");
        assertThat(in(own)).hasSameSizeAs(in(cluster));
    }

    @Test
    void a_renewal_moves_a_single_node_and_names_the_node_that_it_adds() throws Exception {
        Path own = folder.resolve("secured");
        init(own, "a=10.0.0.5").expect(0);

        assertThat(init(own, "--renew", "b=10.0.0.6", "a=10.0.0.9").expect(0).err())
                .hasLineCount(1)
                .contains("added b as a new node");

        assertThat(hosts(own.resolve("a+cluster/raft-certificate.pem"))).containsExactly("10.0.0.9");
        assertThat(own.resolve("b/cluster-secret")).hasSameTextualContentAs(own.resolve("a+cluster/cluster-secret"));
        assertThat(in(own)).anyMatch(file -> file.toString().matches(".*/renewed-[0-9-]+/b/certificate.pem"));
    }

    @Test
    void a_renewal_writes_only_certificates_for_a_new_node_that_has_a_folder() throws IOException {
        Path own = copyOfCluster();
        Files.createDirectory(own.resolve("d"));

        init(own, "--renew", "d=10.0.0.8").expect(0);

        assertThat(own.resolve("d")).isEmptyDirectory();
        assertThat(in(own)).anyMatch(file -> file.toString().matches(".*/renewed-[0-9-]+/d/raft-certificate.pem"));
    }

    @ParameterizedTest
    @CsvSource({"--add", "--renew"})
    void a_new_node_gets_a_complete_folder_and_the_others_stay_as_they_are(String option) throws Exception {
        Path own = copyOfCluster();

        CommandRun added = init(own, option, "d=[2001:db8::8]").expect(0);

        assertThat(in(own.resolve("d"))).hasSameSizeAs(in(own.resolve("a")));
        assertThat(own.resolve("d/cluster-secret")).hasSameTextualContentAs(own.resolve("a/cluster-secret"));
        assertThat(own.resolve("d/access")).hasSameTextualContentAs(own.resolve("a/access"));
        assertThat(own.resolve("a/rollcall.yaml")).hasSameTextualContentAs(cluster.resolve("a/rollcall.yaml"));
        certificate(own.resolve("d/raft-certificate.pem"))
                .verify(certificate(own.resolve("a/raft-trusted.pem")).getPublicKey());
        List<String> shared = Files.readAllLines(own.resolve("d/rollcall.yaml")).stream()
                .filter(line -> line.contains("10.0.0.7") && line.contains("[2001:db8::8]"))
                .toList();
        assertThat(added.out().lines()).containsAll(shared).contains("  rollcall raft add 'd@[2001:db8::8]:9761'");
        assertThat(shared).hasSize(2);
        assertThat(init(own, "--add", "d=10.0.0.9").err()).contains("the node d exists already");
    }

    @Test
    void a_new_node_gets_the_settings_and_files_of_the_others_except_those_of_one_machine() throws IOException {
        Path own = copyOfCluster();
        Path source = own.resolve("a/rollcall.yaml");
        Files.writeString(own.resolve("a/west.login"), "east:secret");
        String added = """
                outages:
                  optional: ["*-JOB"]
                health.checks: 'DB: http header="X-Note: a # b"'
                remotes:
                  west: {url: "https://west:8761", credentials-file: west.login, trusted-file: /etc/west.pem}
                nacos.port: 8848
                workers: ${WORKERS:4}
                data-dir: /srv/a
                dns: {port: 53, bind: 10.0.0.5, allow: 10.0.0.0/8}
                """;
        String dataDir = "data-dir: ${config.dir:.}/rollcall-data\n";
        Files.writeString(
                source,
                Files.readString(source)
                                .replace("access.strict-vips: true\n", "")
                                .replace(dataDir, "")
                        + added);

        String out = init(own, "--add", "d=10.0.0.8").expect(0).out();

        Path written = own.resolve("d/rollcall.yaml");
        Function<Path, Map<String, SharedValue>> shared =
                file -> SharedValue.allOf(Config.resolve(Features.KEYS, Optional.of(file), Map.of(), Map.of()));
        assertThat(SettingDifferences.of(Map.of("a", shared.apply(source), "d", shared.apply(written))))
                .map(IneffectiveSetting::setting)
                .containsExactly("raft.members");
        assertThat(Files.readString(written))
                .contains("${WORKERS:4}", "X-Note: a # b", dataDir)
                .doesNotContain("/srv/a", "dns.bind");
        assertThat(own.resolve("d/west.login")).hasContent("east:secret");
        assertThat(out).contains("for each new node: data-dir, dns.bind", "at each new node: /etc/west.pem");
    }

    @Test
    void existing_members_keep_the_raft_ports_that_the_operator_has_chosen() throws IOException {
        Path own = copyOfCluster();
        Path source = own.resolve("a/rollcall.yaml");
        Files.writeString(source, Files.readString(source).replace(":9761", ":7000"));

        String out = init(own, "--add", "d=10.0.0.8").expect(0).out();

        assertThat(List.of(out, Files.readString(own.resolve("d/rollcall.yaml"))))
                .allMatch(text -> text.contains("c@10.0.0.7:7000,d@10.0.0.8:9761\n"));
    }

    @Test
    void without_the_folders_of_the_other_nodes_the_output_lists_the_files_to_copy() throws IOException {
        Path own = copyOfCluster();
        for (String node : List.of("a", "b", "c")) {
            Files.delete(own.resolve(node + "/cluster-secret"));
        }

        assertThat(init(own, "--add", "d=10.0.0.8").out())
                .startsWith("1. Copy the files access and cluster-secret from a running node");
        assertThat(own.resolve("d/cluster-secret")).doesNotExist();
    }

    @Test
    void a_node_that_cannot_join_is_refused_before_anything_is_written() throws IOException {
        Path own = copyOfCluster();
        Files.createDirectory(own.resolve("e"));
        List<Path> before = in(own);

        assertThat(init(own, "--add", "d=10.0.0.7").err()).contains("c and d both use 10.0.0.7:8761");
        assertThat(init(own, "--add", "d=10.0.0.8", "e=10.0.0.9").err()).contains("e exists already");
        assertThat(init(own, "--add").err()).contains("name the nodes");
        assertThat(in(own)).isEqualTo(before);
        Files.delete(own.resolve("authority/raft.p12"));
        assertThat(init(own, "--add", "d=10.0.0.8").err()).contains("raft.p12 is missing: put it back");
    }

    @Test
    void a_single_node_whose_folder_has_moved_gets_raft_files_that_later_nodes_trust() throws Exception {
        Path own = folder.resolve("secured");
        init(own, "a=10.0.0.5").expect(0);
        Path moved = Files.move(own.resolve("a"), folder.resolve("moved"));
        List<Path> before = in(own);
        init(own, "--add", "b=10.0.0.5:9761").expectFailure(2, "a and b both use 10.0.0.5:9761");
        assertThat(in(own)).isEqualTo(before);

        assertThat(init(own, "--add", "b=10.0.0.6").expect(0).out())
                .startsWith("1. Copy the file access from the running node");
        Files.copy(moved.resolve("access"), own.resolve("b/access"));
        init(own, "--add", "c=10.0.0.7").expect(0);

        assertThat(own.resolve("a+cluster").toFile().list())
                .containsExactlyInAnyOrder(
                        "cluster-secret", "raft-key.pem", "raft-certificate.pem", "raft-trusted.pem");
        assertThat(own.resolve("c/cluster-secret")).hasSameTextualContentAs(own.resolve("a+cluster/cluster-secret"));
        certificate(own.resolve("a+cluster/raft-certificate.pem"))
                .verify(certificate(own.resolve("c/raft-trusted.pem")).getPublicKey());
        certificate(own.resolve("b/certificate.pem"))
                .verify(certificate(moved.resolve("trusted.pem")).getPublicKey());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(own.resolve("authority/raft.p12"))))
                .isEqualTo("rw-------");
    }

    @Test
    void printed_commands_work_in_any_folder_with_the_launcher_that_was_used() throws IOException {
        Path own = Files.createDirectories(folder.resolve("it's secured/a")).resolveSibling("");
        Path script =
                Files.writeString(folder.resolve("a launcher"), "#!/bin/sh\necho \"$* in $(basename \"$PWD\")\"\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Properties system = new Properties();
        system.put("rollcall.launcher", script.toString());
        List<String> commands = new Instructions(own, Launcher.of(system, Map.of()))
                .afterSetup(SetupPlan.parse(List.of("a=[::1]")), new Setup.Secrets("c", "-secret")).stream()
                        .filter(line -> line.startsWith("  ") && !line.startsWith("  https"))
                        // This command would change the machine's Java. HoxtonIT runs it on a copy.
                        .filter(line -> !line.contains("keytool"))
                        .toList();

        String output = TestProcess.run(
                Duration.ofMinutes(1),
                List.of(
                        "sh",
                        "-ec",
                        String.join("\n", commands) + "\necho \"$ROLLCALL_AT\"; cat \"$ROLLCALL_CREDENTIALS_FILE\""));

        assertThat(output.lines())
                .containsExactly("--config rollcall.yaml in a", "status in a", "https://[::1]:8761", "ops:-secret");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(own.resolve("ops.credentials"))))
                .isEqualTo("rw-------");
    }

    @Test
    void a_java_that_the_shell_would_not_find_is_printed_with_its_path() {
        Properties system = new Properties();
        system.put("java.home", System.getProperty("java.home"));
        system.put("java.class.path", "rollcall.jar");
        Path bin = Path.of(System.getProperty("java.home"), "bin");
        String jar = " -jar " + Launcher.absolute(Path.of("rollcall.jar"));

        assertThat(Launcher.of(system, Map.of("PATH", bin.toString())).words()).isEqualTo("java" + jar);
        assertThat(Launcher.of(system, Map.of("PATH", folder.toString())).words())
                .isEqualTo(Launcher.absolute(bin.resolve("java")) + jar);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "10.0.0.5|'10.0.0.5' does not have the form NAME=HOST",
                "a=|a: '' is neither a host name nor an IP address",
                "a=10.0.0.5,|a: '' is neither",
                "a/b=10.0.0.5|'a/b' cannot be the name of a node",
                "..=10.0.0.5|'..' cannot be the name of a node",
                "Clients=10.0.0.5|'Clients' cannot be the name of a node",
                "a=10.0.0.256|'10.0.0.256' is no IP address",
                "a=10.0.5|'10.0.5' is no IP address",
                "a=0.0.0.0|'0.0.0.0' stands for all addresses",
                "a=::|'::' stands for all addresses",
                "a=fe80::1%eth0|has a zone",
                "a=1:2:3|'1:2:3' is no IP address",
                "a=my_host|'my_host' has an underscore",
                "a=-x.example|'-x.example' is neither a host name nor an IP address",
                "a=10.0.0.5:0|needs one port from 1 to 65535",
                "a=10.0.0.5:70000|needs one port from 1 to 65535",
                "a=10.0.0.5:1,x.example:2|needs one port",
                "a=10.0.0.5 A=10.0.0.6|two nodes have the name A",
                "a=10.0.0.5 b=10.0.0.5|a and b both use 10.0.0.5:8761",
                "a=127.0.0.1:8761 b=127.0.0.1:9761|a and b both use 127.0.0.1:9761",
                "a=127.0.0.1 b=10.0.0.5|cannot reach each other"
            })
    void wrong_nodes_are_refused_before_anything_is_written(String nodes, String message) throws IOException {
        init(folder.resolve("secured"), nodes.split(" ", -1)).expectFailure(2, message);

        assertThat(in(folder)).containsExactly(folder);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a=https://Registry.Example.org:8443/eureka/|a=registry.example.org:8443",
                "a=10.0.0.5, registry|a=10.0.0.5:8761,registry:8761",
                "a=[::1]:99|a=[::1]:99",
                "a=2001:DB8::1|a=[2001:db8::1]:8761",
                "a=b\u00fccher.example|a=xn--bcher-kva.example:8761"
            })
    void hosts_may_be_written_in_several_ways(String typed, String understood) {
        assertThat(PlannedNode.parse(typed, Map.of()).argument()).isEqualTo(understood);
    }

    @Test
    void a_java_without_keytool_is_named() {
        Keytool none = new Keytool(folder.resolve("keytool"), folder);

        assertThatThrownBy(() -> Authority.create(none, "x"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("has no program " + folder.resolve("keytool"));
    }

    @Test
    void a_run_that_is_stopped_leaves_nothing() throws IOException {
        try (TestProcess process = CommandProcess.start(
                "init", "--folder", folder.resolve("secured").toString(), "a=10.0.0.5")) {
            Eventually.until("the first key", () -> in(folder).size() > 2);
            process.signal("TERM");
            process.awaitEnd(Duration.ofSeconds(30));
        }
        assertThat(in(folder)).containsExactly(folder);
    }
}
