package io.rollcall.client.tls;

import static org.assertj.core.api.Assertions.assertThat;

import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;

/** Which ciphers a server prefers. */
class CipherOrderTest {
    private static final String[] SUITES = {
        "TLS_AES_256_GCM_SHA384",
        "TLS_CHACHA20_POLY1305_SHA256",
        "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
        "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256"
    };

    @Test
    void without_instructions_for_aes_chacha20_comes_first_and_aes_remains() {
        SSLParameters parameters = CipherOrder.prefer(new SSLParameters(SUITES), false);

        assertThat(parameters.getCipherSuites()).containsExactly(SUITES[1], SUITES[3], SUITES[0], SUITES[2]);
        assertThat(parameters.getUseCipherSuitesOrder()).isTrue();
    }

    @Test
    void with_instructions_for_aes_the_order_stays() {
        SSLParameters parameters = CipherOrder.prefer(new SSLParameters(SUITES), true);

        assertThat(parameters.getCipherSuites()).containsExactly(SUITES);
    }
}
