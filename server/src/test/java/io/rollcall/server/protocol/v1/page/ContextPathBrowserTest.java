package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.http.route.Nginx;
import io.rollcall.server.platform.release.Commit;
import io.rollcall.server.platform.release.Release;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** Tests the page below {@code http.context-path}, opened without the last slash. */
class ContextPathBrowserTest extends HeadlessBrowserTest {
    private static LocalNode secured(Path folder, String origin) {
        return new LocalNode(
                "http.context-path=/registry",
                "browser.origins=" + origin,
                "access.file=" + new AccessList(folder).add("ops", "admin").path());
    }

    private static void assertPageWorks(LocalNode secured, String origin) {
        secured.register("ORDERS", "o-1");
        load(origin + "/registry#filter=o-1");
        logIn("ops", AccessList.secret("ops"));

        see("#instances tbody th", "o-1");
        assertThat(browser.getCurrentUrl()).isEqualTo(origin + "/registry/#filter=o-1");
        assertThat(browser.findElement(By.linkText("API description")).getDomProperty("href"))
                .isEqualTo(origin + "/registry/openapi.json");

        String build = Commit.OF_THIS_BUILD
                .map(commit -> ", commit " + commit.id() + " of " + commit.date())
                .orElse("");
        see("footer span:first-child", "Rollcall " + Release.VERSION + build);
        press("Start maintenance");
        see("dialog pre", "rollcall maintenance on ORDERS o-1 --namespace public --at " + origin + "/registry");
        clickInDialog("#last input");
        confirm();
        see("#instances td.action", "End maintenance");
        see("#instances td.status .state", "Out of service");

        press("Log out");
        browser.navigate().refresh();
        see("#login h1", "Log in to Rollcall");
    }

    @Test
    void the_page_works_at_the_node(@TempDir Path folder) {
        try (LocalNode secured = secured(folder, "")) {
            assertPageWorks(secured, secured.url());
        }
    }

    @Test
    @SuppressWarnings("try") // nginx only needs to run
    void the_page_works_behind_nginx(@TempDir Path folder) throws IOException {
        int port = Ports.free();
        String origin = "https://127.0.0.1:" + port;
        // The certificate is self-signed.
        browser.executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
        try (LocalNode secured = secured(folder, origin);
                Nginx nginx = new Nginx(folder, TestIdentity.create(folder, "proxy"), port, secured.port())) {
            assertPageWorks(secured, origin);
        }
    }
}
