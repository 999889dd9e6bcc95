package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.node.LocalNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExposureTest {
    private static final String SECURED = " access.file=access tls.key-file=key tls.certificates-file=certificate";

    private static Config config(String settings) {
        return Config.of(LocalNode.settings(settings.strip().split(" ", -1)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bind=127.0.0.1",
                "bind=localhost access.anonymous=all",
                "bind=0.0.0.0 insecure=true",
                "bind=0.0.0.0" + SECURED
            })
    void a_node_starts_on_loopback_or_secured_or_with_insecure(String settings) {
        assertThat(config(settings).get(Keys.PORT)).isEqualTo(8761);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bind=192.0.2.5|bind: 192.0.2.5 can be reached by others; 'rollcall init a=192.0.2.5' writes"
                        + " certificates and passwords, or --insecure admits all clients",
                "bind=0.0.0.0|'rollcall init a=HOST'",
                "bind=0.0.0.0 access.file=access|others in the network can read passwords and data (no tls.key-file);"
                        + " close this, or permit it with --insecure",
                "bind=0.0.0.0 tls.key-file=key|anyone may change the registry (no access.file)",
                "bind=0.0.0.0 access.anonymous=all" + SECURED + "|clients without credentials may do everything",
                "bind=0.0.0.0 tls.required=false" + SECURED + "|clients may send passwords over plain HTTP",
                "bind=0.0.0.0 raft.members=a@192.0.2.1:1,b@192.0.2.2:1" + SECURED + "|may write to the log"
            })
    void an_exposed_node_is_refused_with_the_missing_keys(String settings, String message) {
        assertThatThrownBy(() -> config(settings))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message)
                .hasMessageContaining("--insecure");
    }

    @Test
    void insecure_leaves_open_only_what_is_not_configured() {
        assertThat(Exposure.gaps(config("bind=0.0.0.0 insecure=true" + SECURED)))
                .isEmpty();
        assertThat(Exposure.gaps(config("bind=0.0.0.0 insecure=true access.file=access")))
                .containsExactly("others in the network can read passwords and data (no tls.key-file)");
    }
}
