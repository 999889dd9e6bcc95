package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** Runs one Chromium for all tests of this process, and a new node for each test. A script error fails the test. */
@Tag("system")
abstract class HeadlessBrowserTest {
    private static final String INSTALL = "apt-get install chromium chromium-driver";

    /** Clicks an element if a mouse could, in one step. The driver takes two, and misses if the page moves between. */
    private static final String CLICK = """
            const target = arguments[0];
            target.scrollIntoView({block: 'center'});
            const box = target.getClientRects()[0];
            const hit = box && document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
            return !target.disabled && target.contains(hit ?? null) && (target.click(), true);
            """;

    @SuppressWarnings("NullAway.Init") // set before all tests, or none is run
    static ChromeDriver browser;

    @AutoClose
    final LocalNode node = new LocalNode("limits.instances=20000");

    @BeforeAll
    static void startBrowser() {
        if (browser != null) {
            return;
        }
        Path program = Needs.program("chromium", INSTALL);
        Path driver = Needs.program("chromedriver", INSTALL);
        ChromeOptions options = new ChromeOptions()
                .setBinary(program.toFile())
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--hide-scrollbars",
                        "--window-size=1280,1000");
        if ("root".equals(System.getProperty("user.name"))) {
            // Chromium refuses to start its sandbox as root.
            options.addArguments("--no-sandbox");
        }
        browser = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(driver.toFile())
                        .withTimeout(Duration.ofMinutes(2))
                        .build(),
                options);
        Runtime.getRuntime().addShutdownHook(new Thread(browser::quit));
    }

    @AfterEach
    void leavePage() {
        browser.get("about:blank");
        assertThat(browser.manage().logs().get(LogType.BROWSER).getAll())
                .extracting(LogEntry::getMessage)
                .noneMatch(line -> line.contains("Uncaught") || line.contains("Content Security Policy"));
    }

    /** Opens a view of the node's page, and waits until the page is live. */
    void visit(String fragment) {
        open(node.url() + "/" + fragment);
    }

    static void open(String url) {
        load(url);
        see("#connection", "Live");
    }

    static void load(String url) {
        browser.get("about:blank");
        browser.get(url);
    }

    /** Fills and sends the login form. */
    static void logIn(String name, String secret) {
        type("#login [name=name]", name);
        type("#login [name=secret]", secret);
        click("#login [type=submit]");
    }

    static void eventually(ThrowingRunnable assertion) {
        try {
            Awaitility.await()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(60))
                    .pollInSameThread()
                    .ignoreExceptionsInstanceOf(WebDriverException.class)
                    .atMost(Eventually.PATIENCE)
                    .untilAsserted(assertion);
        } catch (ConditionTimeoutException never) {
            throw new AssertionError(
                    never.getMessage() + "\n" + browser.getCurrentUrl() + " shows: "
                            + element("body").getText().replace('\n', '|'),
                    never);
        }
    }

    /** Waits until the matching elements have exactly these texts. */
    static void see(String css, String... expected) {
        eventually(() -> assertThat(texts(css)).as(css).containsExactly(expected));
    }

    /** Waits until the matching elements together contain all these texts. */
    static void read(String css, String... parts) {
        eventually(() -> assertThat(String.join("\n", texts(css))).as(css).contains(parts));
    }

    /** Reads all texts in one script, because the page can change between two calls. */
    static List<String> texts(String css) {
        return strings("return [...document.querySelectorAll(arguments[0])].map(each => each.textContent)", css);
    }

    static List<String> strings(String script, Object... arguments) {
        List<?> result = (List<?>) Objects.requireNonNull(browser.executeScript(script, arguments));
        return result.stream().map(String::valueOf).toList();
    }

    static long number(String expression) {
        return ((Number) Objects.requireNonNull(browser.executeScript("return " + expression))).longValue();
    }

    static WebElement element(String css) {
        return browser.findElement(By.cssSelector(css));
    }

    static void click(String css) {
        eventually(() -> element(css).click());
    }

    /** Clicks the first link or button with a text. */
    static void press(String text) {
        press(By.xpath("(//a|//button)[normalize-space()='" + text + "']"));
    }

    private static void press(By control) {
        eventually(() -> assertThat(browser.executeScript(CLICK, browser.findElement(control)))
                .as("%s", control)
                .isEqualTo(true));
    }

    /** Clicks a control of the dialog, which moves whenever a preview arrives. */
    static void clickInDialog(String css) {
        press(By.cssSelector("dialog " + css));
    }

    /** Replaces the content of a field. */
    static void type(String css, String text) {
        eventually(() -> {
            browser.executeScript("arguments[0].select()", element(css));
            element(css).sendKeys(text);
        });
    }

    static void choose(String label, String value) {
        click("select[aria-label='" + label + "'] option[value='" + value + "']");
    }

    static void confirm() {
        clickInDialog("[type=submit]:not([aria-disabled=true])");
    }

    /** Starts maintenance of an application's only instance. */
    static void takeLastInstance() {
        press("Start maintenance");
        clickInDialog("#last input");
        confirm();
    }

    /** Ends the first rule, with the option {@code no-restart} or {@code force}. */
    static void endMaintenance(String option) {
        press("End maintenance");
        clickInDialog("[value=" + option + "]");
        confirm();
    }

    /** Saves the pause between two polls. */
    static void pollNow() {
        browser.executeScript("document.dispatchEvent(new Event('visibilitychange'))");
    }

    static void key(CharSequence keys) {
        new Actions(browser).sendKeys(keys).perform();
    }

    static void tabTo(String css) {
        eventually(() -> element(css));
        for (int i = 0; i < 20 && texts(css + ":focus").isEmpty(); i++) {
            key(Keys.TAB);
        }
        assertThat(texts(css + ":focus")).as(css).hasSize(1);
    }

    static void cdp(String command, Map<String, Object> parameters) {
        browser.executeCdpCommand(command, parameters);
    }
}
