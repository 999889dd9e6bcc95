package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.InstanceBody;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks labels, contrast, width and actions of each view, from a laptop to a phone. {@code -Drollcall.write.docs=true} writes
 * the pictures of the docs, and {@code -Drollcall.screenshots=FOLDER} all pictures.
 */
class ScreenshotsBrowserTest extends HeadlessBrowserTest {
    private static final Map<String, String> IN_DOCS = Map.of(
            "applications-light",
            "page.png",
            "instance-light",
            "page-instance.png",
            "outage-light",
            "page-outage.png",
            "host-states-light",
            "page-hosts.png",
            "maintenance-light",
            "page-maintenance.png",
            "cluster-dark",
            "page-cluster.png");

    /** Returns controls without a name, and texts whose contrast is below WCAG's 4.5. */
    private static final String FAULTS = """
            const luminance = (colour) => colour.match(/[\\d.]+/g).slice(0, 3).map((part) => part / 255)
                .map((part) => part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4)
                .reduce((sum, part, i) => sum + part * [0.2126, 0.7152, 0.0722][i], 0.05);
            const back = (element) => {
                const colour = getComputedStyle(element).backgroundColor;
                return colour === 'rgba(0, 0, 0, 0)' ? back(element.parentElement) : colour;
            };
            const faint = [...document.querySelectorAll('#page *')].filter((element) => {
                const ratio = luminance(getComputedStyle(element).color) / luminance(back(element));
                return [...element.childNodes].some((child) => child.data?.trim()) && Math.max(ratio, 1 / ratio) < 4.5;
            });
            const nameless = [...document.querySelectorAll('a, button, input, select, textarea')].filter((control) =>
                !control.ariaLabel && !control.labels?.length && !(control.matches('a, button') && control.textContent));
            return [...faint, ...nameless].map((element) => element.outerHTML);
            """;

    /** Returns the buttons that the edge of the window, or of an element around them, cuts off. */
    private static final String OUT_OF_SIGHT = """
            return [...document.querySelectorAll('.action button, .buttons button, dialog button')].filter((button) => {
                const box = button.getBoundingClientRect();
                for (let around = button.parentElement; around; around = around.parentElement) {
                    const edges = around.getBoundingClientRect();
                    const clips = getComputedStyle(around).overflowX !== 'visible';
                    if (clips && (box.left < edges.left || box.right > edges.right)) return true;
                }
                return false;
            }).map((button) => button.outerHTML);
            """;

    /** Returns the statuses, versions and shares that need scrolling, or that the column of actions covers. */
    private static final String HIDDEN_CELLS = """
            return [...document.querySelectorAll('#instances td:is(.status, .version, .weight)')].filter((cell) =>
                cell.getBoundingClientRect().right - 1 > Math.min(cell.closest('.table').getBoundingClientRect().right,
                    cell.parentElement.querySelector('.action')?.getBoundingClientRect().left ?? Infinity)
            ).map((cell) => cell.outerHTML);
            """;

    private enum Screen {
        LAPTOP(1366, "light"),
        NARROW(800, "light"),
        LIGHT(1280, "light"),
        DARK(1280, "dark"),
        PHONE(375, "light");

        final int width;
        final String colours;

        Screen(int width, String colours) {
            this.width = width;
            this.colours = colours;
        }
    }

    /** Checks the present view on each screen, and writes the pictures that are wanted. */
    static void take(String view) {
        try {
            for (Screen screen : Screen.values()) {
                resize(screen, 500);
                cdp(
                        "Emulation.setEmulatedMedia",
                        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", screen.colours))));
                String name = view + "-" + screen.name().toLowerCase(Locale.ROOT);
                eventually(() -> assertThat(number("document.documentElement.scrollWidth"))
                        .as(name)
                        .isLessThanOrEqualTo(screen.width));
                eventually(() -> assertThat(strings(FAULTS)).as(name).isEmpty());
                eventually(() -> assertThat(strings(OUT_OF_SIGHT)).as(name).isEmpty());
                if (screen == Screen.LAPTOP) {
                    eventually(() -> assertThat(strings(HIDDEN_CELLS)).as(name).isEmpty());
                }
                write(screen, name);
            }
        } finally {
            cdp("Emulation.clearDeviceMetricsOverride", Map.of());
            cdp("Emulation.setEmulatedMedia", Map.of("features", List.of()));
        }
    }

    private static void resize(Screen screen, long height) {
        cdp(
                "Emulation.setDeviceMetricsOverride",
                Map.of(
                        "width",
                        screen.width,
                        "height",
                        height,
                        "deviceScaleFactor",
                        1,
                        "mobile",
                        screen == Screen.PHONE));
    }

    private static void write(Screen screen, String name) {
        List<Path> files = new ArrayList<>();
        String folder = System.getProperty("rollcall.screenshots");
        if (folder != null) {
            files.add(Path.of(folder, name + ".png"));
        }
        if (Boolean.getBoolean("rollcall.write.docs") && IN_DOCS.containsKey(name)) {
            files.add(Path.of("../docs", IN_DOCS.get(name)));
        }
        for (Path file : files) {
            resize(screen, Math.min(1_400, number("document.documentElement.scrollHeight")));
            Object png = browser.executeCdpCommand("Page.captureScreenshot", Map.of())
                    .get("data");
            try {
                Files.write(file, Base64.getDecoder().decode(String.valueOf(png)));
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    /** Runs a shop for four minutes, in which some of its instances get into trouble. */
    private static void runShop(VirtualCluster cluster) {
        List<LocalNode> nodes = cluster.nodes();
        List<Instance> shop = new ArrayList<>();
        List<String> services = List.of(
                "cart", "catalog", "checkout", "gateway", "mail", "orders", "payments", "search", "shipping", "stock");
        for (String service : services) {
            for (int number = 1; number <= service.length() - 2; number++) {
                String host = "10.2" + shop.size() % 3 + ".0." + (10 + shop.size());
                Instance instance = Instance.of(service, service + "-" + number, host, host, new Port(8_080, true))
                        .withLease(new LeaseTerms(30, 90))
                        .withMetadata(Map.of("zone", "eu-" + "abc".charAt(shop.size() % 3), "version", "2.4.1"));
                nodes.get(shop.size() % 3)
                        .putJson("/api/v1/instances/" + instance.key(), InstanceBody.of(instance))
                        .expect(204);
                shop.add(instance);
            }
        }
        for (int second = 0; second < 240; second++) {
            for (int i = second % 30; i < shop.size(); i += 30) {
                if (second < 90 || !shop.get(i).id().equals("orders-2")) {
                    nodes.get(i % 3).renew(shop.get(i).key());
                }
            }
            if (second == 60) {
                cluster.node("b")
                        .put("/api/v1/instances/ORDERS/orders-3/override?status=OUT_OF_SERVICE")
                        .expect(204);
            }
            if (second == 200) {
                cluster.node("a")
                        .register(shop.get(0)
                                .withStatus(InstanceStatus.DOWN)
                                .withLastDirtyTimestamp(cluster.time.millis()));
            }
            cluster.time.pass(Duration.ofSeconds(1));
        }
    }

    @Test
    void each_view_has_labels_and_contrast_and_fits_a_phone(@TempDir Path folder) throws IOException {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3)
                .set("self-preservation.enabled=false", "health.enabled=true", "health.ephemeral=false")
                .start()) {
            runShop(cluster);
            open(cluster.node("a").url());
            read("#applications", "1 more lost", "1 down");
            take("applications");
            press("ORDERS");
            see("#instances td.protocol", "HTTP", "HTTP", "HTTP");
            read("#lost", "orders-2");
            read("#changes", "orders-2");
            take("application");
            press("orders-3");
            read("#details", "Home node");
            see("#nodes dt", "a", "b", "c");
            take("instance");
            press("Remove");
            read("dialog", "rollcall cancel");
            take("question");
            press("Cancel");
            press("Changes");
            read("#changes", "orders-2");
            take("changes");
            press("Last hour");
            read("#plot-lag .u-legend", "Lag");
            take("plots");
        }
    }

    private static Instance pod(String app, String name, String address) {
        String host = name + "." + app + ".production.svc.cluster.local";
        return Instance.of(app, host + ":" + app + ":8080", host, address, new Port(8_080, true))
                .withMetadata(Map.of("zone", "eu-central-1a", "version", "2.14.1", "management.port", "8081"));
    }

    @Test
    void status_version_and_actions_stay_in_sight_beside_pod_names() {
        String app = "payment-gateway";
        node.register(
                pod(app, "payment-gateway-7d9f8b6c5d-x2k4q", "10.244.1.17").withMoreMetadata(Map.of("weight", "9")));
        String name = "payment-gateway-7d9f8b6c5d-m8zlw";
        node.register(Instance.of(app, name + ":payments:8080", name, "10.244.2.31", new Port(8_080, true)));
        node.override(
                node.register(pod(app, "payment-gateway-7d9f8b6c5d-q7r5t", "10.244.3.8")),
                InstanceStatus.OUT_OF_SERVICE);

        visit("#app=" + app);
        see("#instances td.action", "Undrain", "Start maintenance", "Start maintenance");
        read("#instances .remark", "Shares hold");
        see("#instances td.version", "2.14.1", "–", "2.14.1");
        take("pods");
        click("#instances tbody th a");
        read("#details", "Home node");
        take("pod");
        visit("#filter=payment");
        see("#instances td.action", "Undrain", "Start maintenance", "Start maintenance");
        take("pods-found");
        try (LocalNode east = new LocalNode("remotes=west=" + node.url(), "fallback=public=west")) {
            east.override(
                    east.register(pod(app, "payment-gateway-5c8d7f9b64-h4n2v", "10.245.1.9")), InstanceStatus.DOWN);
            open(east.url() + "/#app=" + app);
            see("#own td.action", "Remove override");
            take("pods-own");
            leavePage();
        }
    }

    @Test
    void held_instances_with_a_long_name_can_be_removed() {
        node.register("X".repeat(200), "x-1");
        node.holdTen();

        visit("#view=cluster");

        see("#held td.action", "Remove", "Remove");
        take("long-held");
    }

    @Test
    void long_names_and_the_forms_fit_a_phone(@TempDir Path folder) {
        try (LocalNode secured =
                LocalNode.of(new AccessList(folder).add("ops", "admin").settings(), true)) {
            secured.register(
                    Instance.of("X".repeat(200), "i".repeat(200), "h".repeat(200), "10.0.0.1", new Port(80, true))
                            .withMetadata(Map.of("key", "v".repeat(500), "version", "1".repeat(500))));
            load(secured.url() + "/#filter=xxx");
            logIn("ops", "wrong");
            read("#login", "is wrong");
            take("login");
            logIn("ops", AccessList.secret("ops"));
            read("#instances", "iii");
            take("long-names");
            press("Add persistent entry");
            read("dialog", "rollcall register");
            take("entry");
        }
    }
}
