package io.rollcall.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.glassfish.grizzly.nio.transport.TCPNIOServerConnection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the arguments that the start script passes to the JVM. A script that prints them replaces the JVM. */
@Tag("system")
class StartScriptTest {
    private static final Path SCRIPT = Path.of("bin", "rollcall");
    private static final String LISTING = "-XX:DumpLoadedClassList=/dev/fd/9";
    private static final String PORT_CLASS =
            TCPNIOServerConnection.class.getName().replace('.', '/');
    private static final String SAYS = """
            #!/bin/sh
            env | grep '^ROLLCALL' | sed 's/^/env /'
            echo "umask $(umask)"
            for each in "$@"; do
              echo "$each"
              case $each in
                -XX:DumpLoadedClassList=*) (trap '' PIPE; printf '%s id: 1\\n' $LOADS cut/of >"${each#*=}") || true ;;
                -XX:SharedClassListFile=*) list=${each#*=} ;;
                -XX:SharedArchiveFile=*.new) cp "$list" "${each#*=}" ;;
              esac
            done
            """;

    @TempDir
    Path folder = Path.of(".");

    private Path script = SCRIPT;

    @BeforeEach
    void installed() throws IOException {
        script = folder.resolve("rollcall");
        Files.copy(SCRIPT, script);
        Files.createFile(folder.resolve("rollcall.jar"));
        Path java = folder.resolve("jdk/bin/java");
        Files.createDirectories(java.getParent());
        Files.writeString(java, SAYS);
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.createDirectories(folder.resolve("jdk/lib"));
        Files.writeString(folder.resolve("jdk/lib/modules"), "classes");
    }

    private TestProcess start(String version, Map<String, String> environment, String... arguments) throws IOException {
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"" + version + "\"\n");
        List<String> command = new ArrayList<>(List.of("bash", script.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("ROLLCALL"));
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        builder.environment().remove("HOME");
        builder.environment().putAll(environment);
        builder.environment().values().removeIf(String::isEmpty);
        return TestProcess.start(builder, line -> {});
    }

    private List<String> started(Map<String, String> environment, String... arguments) throws IOException {
        TestProcess process = start("25.0.1", environment, arguments);
        int exit = process.awaitEnd(Duration.ofSeconds(20));
        assertThat(exit).as(process.output()).isZero();
        Eventually.until(
                "the builder has ended",
                () -> ProcessHandle.allProcesses()
                        .noneMatch(
                                other -> other.info().commandLine().orElse("").contains(folder + "/")));
        return process.output().lines().toList();
    }

    @Test
    void the_script_passes_its_arguments_to_the_jar() throws Exception {
        List<String> given = started(Map.of(), "serve", "--name", "a b");

        assertThat(given.subList(given.indexOf("-jar"), given.size()))
                .containsExactly("-jar", folder.resolve("rollcall.jar").toString(), "serve", "--name", "a b");
    }

    @Test
    void a_shim_on_the_path_leads_to_the_home_of_its_java() throws Exception {
        Path shims = Files.createDirectories(folder.resolve("manager/shims"));
        Path shim = Files.writeString(
                shims.resolve("java"), "#!/bin/sh\necho '    java.home = " + folder.resolve("jdk") + "' >&2\n");
        assertThat(shim.toFile().setExecutable(true)).isTrue();

        assertThat(started(Map.of("JAVA_HOME", "", "PATH", shims + ":" + System.getenv("PATH"))))
                .contains("--sun-misc-unsafe-memory-access=allow", "-jar");
    }

    @Test
    void own_flags_come_after_those_of_the_script_and_are_no_setting_of_the_node() throws Exception {
        List<String> given =
                started(Map.of("ROLLCALL_JAVA_OPTS", "-Xmx3g -XX:+UseParallelGC", "ROLLCALL_PORT", "9000"));

        assertThat(given).containsSubsequence("-XX:+ExitOnOutOfMemoryError", "-Xmx3g", "-XX:+UseParallelGC", "-jar");
        assertThat(given.stream().filter(line -> line.startsWith("env")).toList())
                .as("a node refuses to start with a setting that it does not know")
                .containsExactly("env ROLLCALL_PORT=9000");
    }

    /** The JVM does not start if the user's minimum is above the script's maximum. */
    @Test
    void a_ratio_of_free_heap_from_the_user_replaces_both_of_the_script() throws Exception {
        assertThat(started(Map.of())).contains("-XX:G1PeriodicGCInterval=60000", "-XX:MaxHeapFreeRatio=40");
        assertThat(started(Map.of("ROLLCALL_JAVA_OPTS", "-XX:MinHeapFreeRatio=50")))
                .filteredOn(flag -> flag.contains("HeapFreeRatio"))
                .containsExactly("-XX:MinHeapFreeRatio=50");
        assertThat(started(Map.of("JAVA_TOOL_OPTIONS", "-Xminf0.5"))).noneMatch(flag -> flag.contains("HeapFreeRatio"));
    }

    /** The JVM does not start with two of them. */
    @Test
    void the_garbage_collector_of_the_user_replaces_that_of_the_script() throws Exception {
        assertThat(started(Map.of("ROLLCALL_JAVA_OPTS", "-Xmx3g -XX:+UseZGC -Xlog:gc")))
                .contains("-XX:+UseZGC")
                .noneMatch(flag -> flag.contains("G1") || flag.contains("Pause"));
        assertThat(started(Map.of("ROLLCALL_JAVA_OPTS", "-XX:+UseNUMA -Xlog:GC ")))
                .contains("-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20");
    }

    @ParameterizedTest
    @CsvSource({"1.8.0_402", "17.0.15", "24"})
    void an_older_java_is_rejected_with_its_version(String version) throws Exception {
        TestProcess process = start(version, Map.of());

        assertThat(process.awaitEnd(Eventually.PATIENCE)).isEqualTo(2);
        assertThat(process.output())
                .contains(folder.resolve("jdk") + " has Java " + version + ", but Rollcall needs Java 25 or later")
                .doesNotContain("-jar");
    }

    @Test
    void only_a_node_trims_its_native_heap() throws Exception {
        String flag = "-XX:TrimNativeHeapInterval=60000";

        assertThat(started(Map.of()).contains(flag)).isEqualTo(Files.exists(Path.of("/etc/ld.so.cache")));
        assertThat(started(Map.of(), "ls")).doesNotContain(flag);
    }

    @ParameterizedTest
    @CsvSource({
        "always [madvise] never, -Xmx1g, true",
        "[always] madvise never, -Xmx256m -Xmx2048M, true",
        "always [madvise] never, -Xmx96m, true",
        "always [madvise] never 2097152, -Xmx160m, true",
        "always [madvise] never 536870912, -Xmx160m, false",
        "always [madvise] never, -Xmx1g -XX:+UseZGC, false",
        "always [madvise] never, '', false",
        "always madvise [never], -Xmx1g, false",
        "'', -Xmx1g, false"
    })
    void a_heap_of_known_size_gets_large_pages_where_the_kernel_has_them(String kernel, String options, boolean gets)
            throws Exception {
        assertThat(startedWithKernelFiles(kernel, options).contains("-XX:+UseTransparentHugePages"))
                .isEqualTo(gets);
    }

    @ParameterizedTest
    @CsvSource({
        "max, -Xmx256m, true",
        "max, -Xmx4g -XX:MaxHeapSize=0900M, true",
        "max, -Xmx262144k, true",
        "max, -Xmx268435456, true",
        "max, -Xmx256m -Xmx1G, false",
        "max, '', false",
        "9223372036854771712, '', false",
        "2147483648, '', true",
        "1073741824, -XX:MaxRAMPercentage=60, true",
        "2147483648, -XX:MaxRAMPercentage=10 -XX:MaxRAMPercentage=60.0, false",
        "2147483648, -Xmx1500m, false",
        "max, -Xmx256m -XX:+TieredCompilation, false",
        "max, -Xmx256m -XX:TieredStopAtLevel=1, false",
        "max, -Xmx256m @options, false"
    })
    void jit_compilation_is_reduced_only_for_a_small_heap_without_user_compiler_flags(
            String memoryLimit, String options, boolean less) throws Exception {
        assertThat(startedWithKernelFiles(memoryLimit, options).contains("-XX:-C1UpdateMethodData"))
                .isEqualTo(less);
    }

    /** Starts a node on a machine whose files below /sys all have this content. */
    private List<String> startedWithKernelFiles(String content, String options) throws IOException {
        return started(Map.of("PATH", pathWithKernelFiles(content), "ROLLCALL_JAVA_OPTS", options));
    }

    private String pathWithKernelFiles(String content) throws IOException {
        Path tools = Files.createDirectories(folder.resolve("tools"));
        Path cat = Files.writeString(tools.resolve("cat"), "#!/bin/sh\necho '" + content + "'\n");
        assertThat(cat.toFile().setExecutable(true)).isTrue();
        return tools + ":" + System.getenv("PATH");
    }

    @ParameterizedTest
    @CsvSource({
        "ROLLCALL_JAVA_OPTS, '', true, false",
        "ROLLCALL_JAVA_OPTS, -Xlog:gc, true, false",
        "ROLLCALL_JAVA_OPTS, -Xmx256m, true, true",
        "ROLLCALL_JAVA_OPTS, -XX:MaxRAMFraction=4, false, true",
        "JAVA_TOOL_OPTIONS, -XX:MaxRAMPercentage=30, false, true"
    })
    void the_heap_share_of_the_image_stays_unless_the_user_sets_one(
            String variable, String options, boolean stays, boolean isSmallHeap) throws Exception {
        List<String> given = started(
                Map.of("PATH", pathWithKernelFiles("2147483648"), "ROLLCALL_HEAP_PERCENT", "60", variable, options));

        assertThat(given.contains("-XX:MaxRAMPercentage=60")).isEqualTo(stays);
        assertThat(given.contains("-XX:-C1UpdateMethodData")).isEqualTo(isSmallHeap);
        assertThat(given).noneMatch(line -> line.startsWith("env"));
    }

    @Test
    void where_no_archive_can_be_kept_it_starts_without_one() throws Exception {
        Path taken = Files.createFile(folder.resolve("file"));

        assertThat(started(Map.of("XDG_CACHE_HOME", taken.toString())))
                .contains("-jar")
                .doesNotContain(LISTING);
    }

    @Test
    void the_archive_beside_the_jar_replaces_that_of_the_user() throws Exception {
        Path installed = Files.createFile(folder.resolve("rollcall.jsa"));

        assertThat(started(Map.of()).stream().filter(flag -> flag.contains("Archive")))
                .containsExactly("-XX:SharedArchiveFile=" + installed);
    }

    @Test
    void only_short_commands_use_the_archive_of_commands_beside_the_jar() throws Exception {
        Path ofNode = Files.createFile(folder.resolve("rollcall.jsa"));
        Path ofCommands = Files.createFile(folder.resolve("rollcall-commands.jsa"));

        assertThat(started(Map.of(), "ls").stream().filter(flag -> flag.contains("Archive")))
                .containsExactly("-XX:SharedArchiveFile=" + ofCommands);
        assertThat(started(Map.of(), "--at", "a", "--json", "--namespace=dev", "ls"))
                .contains("-XX:SharedArchiveFile=" + ofCommands);
        assertThat(started(Map.of(), "serve").stream().filter(flag -> flag.contains("Archive")))
                .containsExactly("-XX:SharedArchiveFile=" + ofNode);
    }

    @Test
    void the_archive_is_in_a_folder_of_its_own_or_there_is_none() throws Exception {
        Path home =
                Files.createDirectories(folder.resolve("home/.cache/rollcall")).resolve("../..");
        Files.setPosixFilePermissions(home.resolve(".cache/rollcall"), PosixFilePermissions.fromString("rwxrwxrwx"));
        Path planted = Files.writeString(home.resolve(".cache/rollcall/java-25.jsa"), "from another user");

        assertThat(started(Map.of("XDG_CACHE_HOME", "", "HOME", home.toString())))
                .contains(LISTING);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve(".cache/rollcall"))))
                .isEqualTo("rwx------");
        assertThat(planted).doesNotExist();
        assertThat(started(Map.of("XDG_CACHE_HOME", ""))).contains("-jar").doesNotContain(LISTING);
    }

    @Test
    void a_node_lists_its_classes_until_it_has_an_archive_of_this_jar_and_jvm() throws Exception {
        Path archive = buildArchive("java-25-", PORT_CLASS, "serve");
        String use = "-XX:SharedArchiveFile=" + archive;

        assertThat(archive).hasContent(PORT_CLASS);
        assertThat(started(Map.of(), "--port", "0")).contains(use).doesNotContain(LISTING);
        assertThat(started(Map.of(), "doctor")).contains(use).doesNotContain(LISTING);
        assertThat(started(Map.of("ROLLCALL_JAVA_OPTS", "-XX:+UseZGC"))).doesNotContain(use);
        for (String changed : List.of("rollcall.jar", "jdk/lib/modules")) {
            Files.writeString(folder.resolve(changed), "another version");
            Path next = buildArchive("java-25-", PORT_CLASS + " " + changed, "serve");
            assertThat(archive).doesNotExist();
            archive = next;
        }
    }

    /** Runs a command that loads these classes, and returns the archive. */
    private Path buildArchive(String prefix, String classes, String command) throws IOException {
        assertThat(started(Map.of("LOADS", classes), command)).contains(LISTING);
        try (Stream<Path> files = Files.list(folder.resolve("cache/rollcall"))) {
            Path archive = files.filter(file -> file.getFileName().toString().matches(prefix + ".*[.]jsa"))
                    .findFirst()
                    .orElseThrow();
            assertThat(Files.readAllLines(archive)).contains(classes.split(" ", -1));
            return archive;
        }
    }

    @Test
    void short_commands_share_an_archive_to_which_each_adds_its_classes_once() throws Exception {
        String main = Main.class.getName().replace('.', '/');
        String answer =
                Class.forName("io.rollcall.server.api.Documents").getName().replace('.', '/');
        buildArchive("commands-25-", main, "help");
        started(Map.of("LOADS", "of/a/Failure"), "ls");
        Path archive = buildArchive("commands-25-", answer, "ls");

        assertThat(Files.readAllLines(archive)).containsExactly(main, answer);
        for (String command : List.of("help", "ls")) {
            assertThat(started(Map.of(), command))
                    .contains("-XX:TieredStopAtLevel=1", "-XX:SharedArchiveFile=" + archive)
                    .doesNotContain(LISTING);
        }
        assertThat(started(Map.of(), "serve"))
                .noneMatch(flag -> flag.contains("TieredStopAtLevel") || flag.contains("commands-"));
    }

    @ParameterizedTest
    @CsvSource({
        "ROLLCALL_JAVA_OPTS,-javaagent:a.jar",
        "JAVA_TOOL_OPTIONS,-javaagent:a.jar",
        "JDK_JAVA_OPTIONS,-agentlib:jdwp"
    })
    void a_node_with_an_agent_builds_no_archive(String variable, String option) throws Exception {
        assertThat(started(Map.of(variable, option)))
                .doesNotContain(LISTING)
                .noneMatch(flag -> flag.contains("Archive"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xshare:on", "-XX:AOTCache=own.aot", "@options"})
    void the_script_passes_no_archive_beside_options_that_may_conflict(String option) throws Exception {
        Files.createFile(folder.resolve("rollcall.jsa"));

        assertThat(started(Map.of("ROLLCALL_JAVA_OPTS", option))).noneMatch(flag -> flag.contains("Archive"));
    }

    /** The JVM would block on a full pipe. A program that ends at once stands for the end of the first minute. */
    @Test
    void neither_the_jvm_nor_a_reader_of_its_output_waits_for_the_builder() throws Exception {
        Path tools = Files.createDirectories(folder.resolve("tools"));
        Path ended = folder.resolve("ended");
        Map<Path, String> programs = Map.of(
                tools.resolve("timeout"), "echo " + PORT_CLASS + "; echo",
                tools.resolve("flock"),
                        "while [ -d " + tools + " ] && [ ! -e " + ended + " ]; do sleep 0.1; done; exit 1",
                folder.resolve("jdk/bin/java"), "yes >&9");
        for (Map.Entry<Path, String> program : programs.entrySet()) {
            Files.writeString(program.getKey(), "#!/bin/sh\n" + program.getValue() + "\n");
            assertThat(program.getKey().toFile().setExecutable(true)).isTrue();
        }

        script = Files.writeString(folder.resolve("caller"), "bash " + script + " 2>&1 | cat; touch " + ended);

        started(Map.of("PATH", tools + ":" + System.getenv("PATH")));

        assertThat(ended).exists();
    }

    @Test
    void init_receives_the_path_of_the_script_or_its_name_if_the_shell_finds_it() throws Exception {
        assertThat(script.toFile().setExecutable(true)).isTrue();

        assertThat(started(Map.of(), "init")).contains("-Drollcall.launcher=" + script);
        assertThat(started(Map.of("PATH", folder + ":" + System.getenv("PATH")), "init"))
                .contains("-Drollcall.launcher=rollcall");
    }

    @Test
    void other_users_cannot_read_what_the_node_writes() throws Exception {
        assertThat(started(Map.of())).contains("umask 0027");
    }

    @Test
    void in_the_release_archive_the_node_reads_the_file_in_conf_unless_another_one_is_named() throws Exception {
        Path bin = Files.createDirectories(folder.resolve("rollcall-1/bin"));
        Path lib = Files.createDirectories(folder.resolve("rollcall-1/lib"));
        Path conf = Files.createDirectories(folder.resolve("rollcall-1/conf"));
        Files.createFile(lib.resolve("rollcall.jar"));
        Path file = Files.createFile(conf.resolve("rollcall.yaml"));
        script = Files.copy(SCRIPT, bin.resolve("rollcall"));

        assertThat(started(Map.of())).contains("env ROLLCALL_CONFIG=" + file.toRealPath());
        assertThat(started(Map.of("ROLLCALL_CONFIG", "other.yaml"))).contains("env ROLLCALL_CONFIG=other.yaml");
    }
}
