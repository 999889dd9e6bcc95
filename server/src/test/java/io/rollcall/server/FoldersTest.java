package io.rollcall.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the source folders of all modules small enough to read, and the names of classes unambiguous. */
class FoldersTest {
    private static final int MAX_CLASSES = 25;

    private static final Path PROJECT = Path.of("..");
    private static final List<String> MODULES =
            List.of("client", "client/grpc", "client/spring", "client/spring-test", "replication", "raft", "server");

    /** The public types of the client are released, so they cannot move. */
    private static final Path CLIENT_API = PROJECT.resolve("client/src/main/java/io/rollcall/client");

    /** Returns the classes and folders of the source sets, such as {@code main}. */
    private static List<Path> sources(String... sets) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String module : MODULES) {
            for (String set : sets) {
                try (Stream<Path> walk = Files.walk(PROJECT.resolve(module + "/src/" + set + "/java"))) {
                    walk.filter(path -> !path.endsWith("package-info.java")).forEach(found::add);
                }
            }
        }
        return found;
    }

    /** Returns the size of each group that exceeds the limit. */
    private static Map<Path, Long> above(int limit, Stream<Path> paths, Function<Path, Path> group) {
        Map<Path, Long> sizes = paths.collect(Collectors.groupingBy(group, TreeMap::new, Collectors.counting()));
        assertThat(sizes).isNotEmpty();
        sizes.values().removeIf(size -> size <= limit);
        return sizes;
    }

    @Test
    void no_folder_has_too_many_classes() throws IOException {
        Stream<Path> classes = sources("main", "test").stream()
                .filter(path -> Files.isRegularFile(path) && !CLIENT_API.equals(path.getParent()));
        assertThat(above(MAX_CLASSES, classes, Path::getParent)).isEmpty();
    }

    @Test
    void no_two_classes_of_the_main_code_have_the_same_name() throws IOException {
        assertThat(above(1, sources("main").stream().filter(Files::isRegularFile), Path::getFileName))
                .isEmpty();
    }
}
