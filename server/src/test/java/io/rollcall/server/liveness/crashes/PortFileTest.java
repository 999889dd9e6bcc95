package io.rollcall.server.liveness.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.testkit.ManualLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortFileTest {
    private final Path path;
    private final PortFile file;

    PortFileTest(@TempDir Path folder) {
        path = folder.resolve("a+ports");
        file = new PortFile(path, new ManualLoop(), new UnsavedFiles());
    }

    @Test
    void a_row_keeps_its_key_and_skips_unknown_words() throws IOException {
        String line = "DEV%2FSHOP a+b fd00:0:0:0:0:0:0:1 8080 10.0.0.7";
        Files.writeString(path, line + " later\n");
        List<PortFile.Row> rows = file.open(Stream::empty);
        assertThat(rows).extracting(PortFile.Row::key).containsExactly(new InstanceKey("DEV/SHOP", "a b"));
        assertThat(rows.get(0).line()).isEqualTo("DEV/SHOP a+b fd00:0:0:0:0:0:0:1 8080 10.0.0.7\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"host:shop:8080", "10.0.0.1#80#DEFAULT", "a b", "a+b", "100%", "%41", "käse", "a\u2028b"})
    void a_saved_id_is_read_back(String id) {
        PortFile.Row other = PortFile.Row.parse("SHOP a 10.0.0.1 80 10.0.0.7");
        PortFile.Row row = new PortFile.Row(new InstanceKey("SHOP", id), other.target(), other.registrar());
        assertThat(PortFile.Row.parse(row.line().strip())).isEqualTo(row);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SHOP a",
                "SHOP a shop.example 80 10.0.0.1",
                "SHOP a 10.0.0.1 99999 10.0.0.1",
                "SHOP % 10.0.0.1 80 10.0.0.1"
            })
    void a_damaged_file_permits_no_connect(String text) throws IOException {
        Files.writeString(path, text);
        assertThat(file.open(Stream::empty)).isEmpty();
    }
}
