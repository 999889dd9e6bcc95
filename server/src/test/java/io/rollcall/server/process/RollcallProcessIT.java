package io.rollcall.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class RollcallProcessIT {
    @Test
    void a_node_serves_at_the_printed_url_and_exits_with_0_on_sigterm() {
        try (RollcallProcess node = RollcallProcess.start()) {
            node.get("apps", "Accept", "application/json").expect(200);

            assertThat(node.stop()).as(node.output()).isZero();
        }
    }

    /** The processes of tests have the first compiler alone. */
    @Test
    void a_node_without_the_second_compiler_encrypts_with_chacha20_if_the_client_knows_it() throws Exception {
        SecuredSetup setup = SecuredSetup.create();
        try (RollcallProcess node = RollcallProcess.start(setup)) {
            assertThat(cipher(node, setup, "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"))
                    .isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
            assertThat(cipher(node, setup, "TLS_AES_256_GCM_SHA384")).isEqualTo("TLS_AES_256_GCM_SHA384");
        }
    }

    /** Returns the cipher that the node chooses among those of a client. */
    private static String cipher(RollcallProcess node, SecuredSetup setup, String... offered) throws Exception {
        HttpClient client = HttpClient.newBuilder()
                .sslContext(setup.tls())
                .sslParameters(new SSLParameters(offered, new String[] {"TLSv1.3"}))
                .build();
        URI url = URI.create(node.serviceUrl().replaceFirst("//.*@", "//")).resolve("/health/live");
        return client.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString())
                .sslSession()
                .orElseThrow()
                .getCipherSuite();
    }
}
