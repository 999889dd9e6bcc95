package io.rollcall.server.protocol.v1.page;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rollcall.server.node.LocalNode;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** Runs one Chromium for all tests of a class, and a new node for each test. */
abstract class HeadlessBrowserTest {
    /** Time-out for a change to appear. The page polls its node every 1.5 s. */
    private static final Duration SOON = Duration.ofSeconds(10);

    @SuppressWarnings("NullAway.Init") // set before all tests, or none is run
    static ChromeDriver browser;

    @AutoClose
    final LocalNode node = new LocalNode();

    @BeforeAll
    static void open(@TempDir Path profile) {
        Optional<Path> program = onPath("chromium");
        Optional<Path> driver = onPath("chromedriver");
        boolean isThere = program.isPresent() && driver.isPresent();
        if (!isThere) {
            System.out.println("The browser tests are skipped: they need chromium and chromedriver on the PATH"
                    + " (Debian: apt-get install chromium chromium-driver)");
        }
        assumeTrue(isThere, "no browser");
        ChromeOptions options = new ChromeOptions()
                .setBinary(program.orElseThrow().toFile())
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--window-size=1280,900",
                        "--user-data-dir=" + profile);
        if ("root".equals(System.getProperty("user.name"))) {
            // Chromium refuses to start its sandbox as root.
            options.addArguments("--no-sandbox");
        }
        browser = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(driver.orElseThrow().toFile())
                        .build(),
                options);
    }

    private static Optional<Path> onPath(String program) {
        return Pattern.compile(Pattern.quote(File.pathSeparator))
                .splitAsStream(Objects.requireNonNullElse(System.getenv("PATH"), ""))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    @AfterAll
    static void quit() {
        if (browser != null) {
            browser.quit();
        }
    }

    /** Opens the page and waits until it shows the first answer. */
    void look() {
        lookAt("");
    }

    /** @param fragment the part of the URL behind the path */
    void lookAt(String fragment) {
        open(node.url() + "/" + fragment);
    }

    /** Opens any address of a page and waits until it shows the first answer. */
    static void open(String url) {
        browser.get("about:blank");
        browser.get(url);
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> text("#connection"), "live"::equals);
    }

    static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(SOON).until(condition);
    }

    static String text(String css) {
        return browser.findElement(By.cssSelector(css)).getText();
    }

    /** Reads all texts in one script, because the page can change between two calls. */
    @SuppressWarnings("unchecked") // the script makes a list of strings
    static List<String> texts(String css) {
        return (List<String>) Objects.requireNonNull(browser.executeScript(
                "return [...document.querySelectorAll(arguments[0])].map(element => element.textContent)", css));
    }

    static void click(String css) {
        browser.findElement(By.cssSelector(css)).click();
    }

    static List<String> rows() {
        return texts("tr.instance th");
    }
}
