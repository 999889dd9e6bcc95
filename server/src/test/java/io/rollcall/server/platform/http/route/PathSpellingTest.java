package io.rollcall.server.platform.http.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.glassfish.grizzly.http.util.DataChunk;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PathSpellingTest {
    private static final PathSpelling SPELLING =
            new PathSpelling(Set.of("eureka", "v2", "api", "v1", "health", "actuator", "serverinfo"));

    @ParameterizedTest
    @CsvSource({
        "//eureka/apps, /eureka/apps",
        "////eureka///v2//apps/A/b, /eureka/v2/apps/A/b",
        "/eureka//apps/A/b/status, /eureka/apps/A/b/status",
        "/eureka/v2%20/apps/A, /eureka/v2/apps/A",
        "/eureka%20%20/%20/apps/, /eureka/apps/",
        "/eureka/%20apps/A%20/%20b, /eureka/apps/A%20/%20b",
        "//api/v1//instances/A/b, /api/v1/instances/A/b",
        "//actuator//health, /actuator/health",
        "//, /",
        "/eureka//, /eureka/",
        "/eureka/apps/A/DOM\\b, /eureka/apps/A/DOM%5Cb",
    })
    void extra_slashes_and_blanks_are_removed_and_backslashes_are_encoded(String written, String plain) {
        assertThat(corrected(written)).isEqualTo(plain);
    }

    /** Without its empty segment, a path here would name another instance than the request does. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/eureka/apps",
                "/eureka/apps/",
                "/eureka/apps//A",
                "/eureka/apps//A/b",
                "/eureka/apps/A//b",
                "/eureka/apps/A/b//",
                "/eureka/apps/eureka//apps",
                "/eureka/apps/A/b%20",
                "/eureka/apps/A/b%2F",
                "/eureka/apps/A/%5C",
                "/eureka/../apps",
                "/api/v1/instances/A//b",
                "/nothing//eureka",
                "*",
                "eureka//apps",
            })
    void a_plain_path_and_everything_behind_the_first_name_stay_unchanged(String path) {
        assertThat(corrected(path)).isEqualTo(path);
    }

    /** Grizzly holds a path as bytes, or as a part of several buffers if it arrived in pieces. */
    private static String corrected(String written) {
        byte[] bytes = written.getBytes(StandardCharsets.ISO_8859_1);
        DataChunk whole = DataChunk.newInstance();
        whole.setBytes(bytes);
        DataChunk pieces = DataChunk.newInstance();
        pieces.setBuffer(Buffers.wrap(MemoryManager.DEFAULT_MEMORY_MANAGER, bytes), 0, bytes.length);

        SPELLING.correct(whole);
        SPELLING.correct(pieces);

        assertThat(pieces.toString()).isEqualTo(whole.toString());
        return whole.toString();
    }
}
