package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftConfigTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft.bind|127.0.0.1:1|raft.bind (from flag --raft.bind): '127.0.0.1:1' is not an address; the port",
                "raft.members|a@127.0.0.1:1,a@127.0.0.1:2|raft.members (from flag --raft.members): raft member a is"
            })
    void the_message_names_the_setting_that_the_store_refuses(String key, String value, String message) {
        Map<String, String> settings = new TreeMap<>(Map.of("name", "a", "raft.members", "a@127.0.0.1:1"));
        settings.put(key, value);
        Config config = Config.of(settings);

        assertThatThrownBy(() -> RaftConfig.settings(config))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageStartingWith(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "false|name=a",
                "false|access.file=f",
                "false|raft.members=a@127.0.0.1:1 access.file=f",
                "false|raft.members=a@127.0.0.1:1 tls.key-file=f tls.certificates-file=f",
                "false|raft.members=a@10.0.0.5:1 access.file=f insecure=true raft.bind=0.0.0.0",
                "true|raft.members=a@127.0.0.1:1",
                "true|raft.members=a@127.0.0.1:1,b@127.0.0.1:2 access.file=f insecure=true",
                "true|raft.members=a@127.0.0.1:1,b@127.0.0.1:2 access.file=f access.anonymous=all",
                "true|raft.members=a@10.0.0.5:1 access.file=f raft.tls-key-file=f raft.tls-certificates-file=f"
                        + " raft.tls-trusted-file=f"
            })
    void a_single_secured_node_opens_its_raft_port_only_with_tls(boolean opens, String pairs) {
        Map<String, String> settings = new TreeMap<>(Map.of("name", "a"));
        for (String pair : pairs.split(" ", -1)) {
            settings.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
        }

        assertThat(RaftConfig.settings(Config.of(settings)).orElseThrow().opensPort(false))
                .isEqualTo(opens);
    }

    @Test
    void members_with_logins_need_tls_on_loopback_too() {
        Config config =
                Config.of(Map.of("name", "a", "raft.members", "a@127.0.0.1:1,b@127.0.0.1:2", "access.file", "f"));

        assertThatThrownBy(() -> RaftConfig.settings(config))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("without credentials", "raft.tls-key-file", "rollcall init");
    }
}
