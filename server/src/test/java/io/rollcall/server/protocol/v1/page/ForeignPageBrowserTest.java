package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.registry.health.OddServer;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks with a browser that pages on another port cannot change the registry. */
class ForeignPageBrowserTest extends HeadlessBrowserTest {
    private static final InstanceKey ONE = new InstanceKey("ORDERS", "o-1");

    /** Sends a request without a body and returns its status; 0 if the browser hides the answer from the page. */
    private static final String SEND = "const done = arguments[arguments.length - 1];"
            + "fetch(arguments[0], {method: 'POST', mode: arguments[1]})"
            + ".then(answer => done(answer.status), refused => done(-1))";

    @AutoClose
    private final OddServer elsewhere = OddServer.answering(
            "Content-Type: text/html\r\n", EurekaJson.utf8("<!doctype html><title>elsewhere</title>"));

    @BeforeEach
    void fill() {
        node.register("ORDERS", "o-1");
        browser.manage().timeouts().scriptTimeout(Duration.ofSeconds(20));
    }

    private long drainFrom(String page, String mode) {
        browser.get(page);
        String drain = node.url() + "/api/v1/instances/ORDERS/o-1/drain?wait=1s";
        return (Long) Objects.requireNonNull(browser.executeAsyncScript(SEND, drain, mode));
    }

    private InstanceStatus status() {
        return node.stored(ONE).status();
    }

    @Test
    void a_page_on_another_port_cannot_drain_an_instance_but_the_page_of_the_node_can() {
        String other = "http://127.0.0.1:" + elsewhere.port() + "/";

        assertThat(drainFrom(other, "no-cors")).isZero();
        assertThat(drainFrom(other, "cors")).isEqualTo(-1);
        assertThat(status()).isEqualTo(InstanceStatus.UP);

        assertThat(drainFrom(node.url() + "/", "cors")).isEqualTo(200);
        assertThat(status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    }
}
