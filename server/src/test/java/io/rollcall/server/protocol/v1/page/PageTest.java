package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.HttpAnswer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the page's files and their headers. The browser tests check their behaviour. */
class PageTest {
    private static final Pattern IMPORT = Pattern.compile("from \"\\./([a-z]+\\.js)\"");

    @AutoClose
    private final LocalNode node = new LocalNode();

    @ParameterizedTest
    @CsvSource({
        "/,text/html; charset=utf-8",
        "/page.css,text/css; charset=utf-8",
        "/page.js,text/javascript; charset=utf-8",
        "/elements.js,text/javascript; charset=utf-8",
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
    void the_document_for_the_page_says_whether_the_node_is_a_demo() {
        assertThat(node.get("/page.json").text()).contains("\"demo\":false");

        System.setProperty(PageResource.DEMO, "true");
        try {
            assertThat(node.get("/page.json").text()).contains("\"demo\":true");
        } finally {
            System.clearProperty(PageResource.DEMO);
        }
    }

    @Test
    void the_page_has_no_external_resources_and_no_inline_script_or_style() {
        String page = node.get("/").text();

        assertThat(page).doesNotContain("://").doesNotContain("<style").doesNotContainPattern("\\son[a-z]+=");
        assertThat(page).doesNotContainPattern("\\sstyle=").doesNotContainPattern("<script[^>]*>[^<]");
        assertThat(node.get("/page.css").text()).doesNotContain("://").doesNotContain("@import");
    }

    @Test
    void each_script_is_served_and_none_inserts_text_as_html() {
        Set<String> scripts = new TreeSet<>(List.of("page.js"));
        for (Set<String> unread = scripts; !unread.isEmpty(); ) {
            Set<String> imported = new TreeSet<>();
            for (String name : unread) {
                HttpAnswer script = node.get("/" + name);
                assertThat(script.status()).as(name).isEqualTo(200);
                assertThat(script.text())
                        .as(name)
                        .doesNotContain("innerHTML")
                        .doesNotContain("outerHTML")
                        .doesNotContain("insertAdjacentHTML")
                        .doesNotContain("document.write")
                        .doesNotContain("eval(");
                IMPORT.matcher(script.text()).results().forEach(found -> imported.add(found.group(1)));
            }
            imported.removeAll(scripts);
            scripts.addAll(imported);
            unread = imported;
        }
        assertThat(scripts).hasSize(13);
    }

    @Test
    void a_logout_refuses_a_login_once(@TempDir Path folder) {
        AccessList list = new AccessList(folder).add("ops", "admin");
        try (LocalNode secured = LocalNode.of(list.settings(), true)) {
            String login = AccessList.basic("ops");
            HttpAnswer refusal =
                    secured.get("/logout?attempt=7", "Authorization", login).expect(401);
            assertThat(refusal.header("WWW-Authenticate")).startsWith("Basic ");
            assertThat(refusal.text()).contains("You are logged out");

            String cookie = refusal.header("Set-Cookie").split(";", -1)[0];
            HttpAnswer admission = secured.get("/logout?attempt=7", "Authorization", login, "Cookie", cookie)
                    .expect(303);
            assertThat(admission.header("Location")).isEqualTo("./");
            secured.get("/logout?attempt=8", "Authorization", login, "Cookie", cookie)
                    .expect(401);
        }
    }

    @Test
    void browsers_open_no_login_dialog_for_requests_of_scripts(@TempDir Path folder) {
        try (LocalNode secured = LocalNode.of(new AccessList(folder).settings(), true)) {
            assertThat(secured.get("/page.json", "X-Requested-With", "XMLHttpRequest")
                            .expect(401)
                            .header("WWW-Authenticate"))
                    .isEqualTo("Bearer realm=\"rollcall\"");
        }
    }

    @Test
    void an_unknown_file_is_answered_404() {
        node.get("/other.js").expect(404);
        node.get("/index.html").expect(404);
    }
}
