package io.rollcall.server.platform.issuers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.internal.net.BlockingHttp;
import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.ManualLoop;
import io.rollcall.testkit.Ports;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A second issuer plays the proxy, because a proxy gets plain HTTP as an ordinary request. */
class ProviderRoutesTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @AutoClose
    private final TestIssuer provider = new TestIssuer(InstantSource.system());

    @AutoClose
    private final TestIssuer proxy = new TestIssuer(InstantSource.system());

    private ProviderRoutes routes = routes(URI.create(proxy.url()).getPort(), false);

    private static ProviderRoutes routes(int proxyPort, boolean startsDirectly) {
        ProxySelector proxies = ProxySelector.of(new InetSocketAddress(LOOPBACK, proxyPort));
        return new ProviderRoutes(http(null), http(proxies), proxies, startsDirectly);
    }

    private static BlockingHttp http(@Nullable ProxySelector proxies) {
        ManualLoop loop = new ManualLoop();
        return new BlockingHttp(
                new BlockingHttp.Options(Eventually.PATIENCE, Eventually.PATIENCE, Optional::empty, proxies),
                new KnownHosts(host -> List.of(LOOPBACK), Runnable::run, loop::nanos),
                loop);
    }

    private String keys() throws ProviderException {
        String url = provider.url().replace("127.0.0.1", "sso.test") + "/keys";
        return new String(routes.send(OutgoingRequest.of("GET", url)).body(), StandardCharsets.UTF_8);
    }

    @Test
    void the_proxy_comes_first_and_the_working_route_stays_in_use() throws ProviderException {
        assertThat(keys()).isEqualTo(proxy.keySet());

        proxy.fail();
        assertThat(keys()).isEqualTo(provider.keySet());
        proxy.recover();
        assertThat(keys()).isEqualTo(provider.keySet());

        provider.fail();
        assertThat(keys()).isEqualTo(proxy.keySet());
    }

    @Test
    void a_dead_proxy_is_bypassed_and_an_error_names_both_routes() throws ProviderException {
        routes = routes(Ports.refusing(), false);
        assertThat(keys()).isEqualTo(provider.keySet());

        provider.fail();
        assertThatThrownBy(this::keys)
                .hasMessageContaining("directly: it responds with 503; through the proxy: cannot connect");
    }

    @Test
    void a_kubernetes_api_with_another_name_is_tried_directly_first() throws ProviderException {
        routes = routes(URI.create(proxy.url()).getPort(), true);

        assertThat(keys()).isEqualTo(provider.keySet());
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, false",
        "127.0.0.2, false",
        "[::1], false",
        "kubernetes, false",
        "kubernetes.default.svc, false",
        "kubernetes.default.svc.prod.example, false",
        "keycloak.sso.svc.cluster.local, false",
        "kubernetes.example.org, true",
        "login.svc.example.org, true"
    })
    void loopback_and_kubernetes_stay_direct(String host, boolean hasProxy) {
        assertThat(routes.hasProxy(URI.create("https://" + host))).isEqualTo(hasProxy);
    }
}
