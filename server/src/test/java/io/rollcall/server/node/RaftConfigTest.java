package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import java.util.Map;
import java.util.TreeMap;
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
}
