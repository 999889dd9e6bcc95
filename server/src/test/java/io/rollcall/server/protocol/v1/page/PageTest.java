package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the page's files and their headers. The browser tests check their behaviour. */
class PageTest {
    private static final Pattern REFERENCE = Pattern.compile("(?:from ?|src=|href=)\"([\\w./]+\\.(?:js|css|svg))\"");

    @AutoClose
    private static final LocalNode node = new LocalNode();

    /** Returns the page and all files that it refers to, by path. */
    private Map<String, HttpAnswer> files() {
        Map<String, HttpAnswer> files = new TreeMap<>();
        Deque<String> unread = new ArrayDeque<>(List.of("/"));
        for (String path = unread.poll(); path != null; path = unread.poll()) {
            if (!files.containsKey(path)) {
                HttpAnswer file = node.get(path, "Accept-Encoding", "gzip, br").expect(200);
                files.put(path, file);
                URI base = URI.create(path);
                REFERENCE
                        .matcher(file.text())
                        .results()
                        .forEach(
                                found -> unread.add(base.resolve(found.group(1)).getPath()));
            }
        }
        return files;
    }

    @ParameterizedTest
    @CsvSource({
        "/,text/html; charset=utf-8",
        "/page.css,text/css; charset=utf-8",
        "/page.js,text/javascript; charset=utf-8",
        "/modules/lib/preact.js,text/javascript; charset=utf-8",
        "/icon.svg,image/svg+xml"
    })
    void files_have_a_content_type_and_a_policy_against_foreign_scripts(String path, String type) {
        HttpAnswer answer = node.get(path).expect(200);

        assertThat(answer.header("Content-Type")).isEqualTo(type);
        assertThat(answer.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(answer.header("Content-Security-Policy"))
                .contains("default-src 'none'")
                .contains("frame-ancestors 'none'")
                .doesNotContain("unsafe");
    }

    @ParameterizedTest
    @CsvSource({"/", "/page.css", "/page.js", "/icon.svg"})
    void head_is_answered_as_get_without_the_body(String path) {
        HttpAnswer head = node.send("HEAD", path, "").expect(200);

        assertThat(head.text()).isEmpty();
        assertThat(head.header("Content-Length")).isEqualTo(node.get(path).header("Content-Length"));
    }

    @Test
    void the_page_has_no_external_resources_and_no_inline_script_or_style() {
        String page = node.get("/").text();

        assertThat(page).doesNotContain("://").doesNotContain("<style").doesNotContainPattern("\\son[a-z]+=");
        assertThat(page).doesNotContainPattern("\\sstyle=").doesNotContainPattern("<script[^>]*>[^<]");
        assertThat(node.get("/page.css").text()).doesNotContain("://").doesNotContain("@import");
    }

    @Test
    void all_files_together_are_smaller_than_100_kb_and_no_own_script_inserts_html() {
        Map<String, HttpAnswer> files = files();

        assertThat(files).containsKeys("/modules/lib/uplot.js", "/modules/lib/hooks.js", "/modules/views/picture.js");
        assertThat(files.values().stream().mapToInt(file -> file.body().length).sum())
                .isLessThan(100_000);
        assertThat(node.get("/modules/lib/hooks.js").text()).contains("from\"./preact.js\"");
        files.keySet().removeIf(path -> path.startsWith("/modules/lib/"));
        files.forEach((path, file) -> assertThat(file.text())
                .as(path)
                .doesNotContainPattern("(?i)(inner|outer|adjacent)HTML|document\\.write|eval\\("));
    }

    @Test
    void an_unchanged_file_is_not_sent_again() {
        String tag = node.get("/page.js").header("ETag");

        node.get("/page.js", "If-None-Match", tag).expect(304);
        node.get("/page.css", "If-None-Match", tag).expect(200);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"gzip|true", "br, GZIP;q=0.5|true", "gzip;q=0|false", "identity|false"})
    void a_file_is_compressed_if_the_caller_accepts_that(String accepted, boolean isCompressed) {
        String encoding = node.get("/page.css", "Accept-Encoding", accepted).header("Content-Encoding");
        assertThat("gzip".equals(encoding)).isEqualTo(isCompressed);
    }

    @ParameterizedTest
    @CsvSource({"/other.js", "/index.html", "/modules/data/none.js", "/modules/data/PageFiles.class"})
    void an_unknown_file_is_answered_404(String path) {
        node.get(path).expect(404);
    }
}
