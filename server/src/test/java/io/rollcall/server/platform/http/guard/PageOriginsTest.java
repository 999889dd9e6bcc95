package io.rollcall.server.platform.http.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageOriginsTest {
    private static final PageOrigins NONE = new PageOrigins(List.of(), false);

    @ParameterizedTest
    @CsvSource({
        "http://localhost:8761, localhost:8761, http",
        "http://LOCALHOST:8761, localhost:8761, http",
        "http://127.0.0.1:8761, 127.0.0.1:8761, http",
        "http://10.0.0.5, 10.0.0.5:80, http",
        "http://[::1]:8761, [::1]:8761, http",
        "https://10.0.0.5, 10.0.0.5, https",
    })
    void a_page_of_the_node_itself_may_change_the_registry(String origin, String host, String scheme) {
        assertThat(NONE.refusal(origin, host, scheme)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        // another port, host or scheme
        "http://localhost:3000, localhost:8761, http",
        "http://localhost, localhost:8761, http",
        "http://localhost:8761, 127.0.0.1:8761, http",
        "https://localhost:8761, localhost:8761, http",
        "http://10.0.0.6:8761, 10.0.0.5:8761, http",
        // a name that now resolves to this node
        "http://evil.test:8761, evil.test:8761, http",
        "http://evil.localhost.test, evil.localhost.test, http",
        "http://127.0.0.1.evil.test:8761, 127.0.0.1.evil.test:8761, http",
        "http://localhost.:8761, localhost.:8761, http",
        // no origin
        "null, localhost:8761, http",
        "null, null, http",
        "'', localhost:8761, http",
        "localhost:8761, localhost:8761, http",
        "file://, localhost, http",
        "http://localhost:8761 http://evil.test, localhost:8761, http",
    })
    void any_other_page_may_not_change_the_registry(String origin, String host, String scheme) {
        assertThat(NONE.refusal(origin, host, scheme)).contains("browser.origins");
    }

    @Test
    void the_refusal_contains_the_setting_to_add() {
        assertThat(NONE.refusal("http://Registry.example.org:80", "10.0.0.5:8761", "http"))
                .endsWith("start the node with browser.origins: http://registry.example.org");
    }

    @ParameterizedTest
    @CsvSource({
        "https://registry.example.org, 10.0.0.5:8761",
        "https://registry.example.org, registry.example.org",
        "http://eureka-1:8761, eureka-1:8761",
    })
    void a_listed_origin_may_change_the_registry_at_any_address(String origin, String host) {
        PageOrigins two = new PageOrigins(List.of("https://registry.example.org:443", "http://eureka-1:8761"), false);

        assertThat(two.refusal(origin, host, "http")).isNull();
        assertThat(two.refusal("http://registry.example.org", host, "http")).isNotNull();
    }
}
