package io.rollcall.server.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeAccessTest {
    @Test
    void a_host_with_an_underscore_gets_http(@TempDir Path folder) {
        NodeAccess access = new NodeAccess(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.of(new SavedLogins(folder)),
                Optional.empty(),
                usual -> usual);

        assertThat(access.withScheme("--at", "shop_registry:8761")).isEqualTo("http://shop_registry:8761");
    }
}
