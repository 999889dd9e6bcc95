package io.rollcall.server.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupReaderTest {
    @Test
    void unknown_fields_are_skipped_in_each_line() throws IOException {
        String lines = """
                {"rollcallSnapshot":1,"later":{},"entries":1,"seq":2,"saved":"2026-01-01T00:00:00Z"}
                {"version":3,"later":[{"version":9}],"instance":{"later":{},"app":"DB","instanceId":"1","hostName":"db",\
                "ipAddr":"10.0.0.1","dataCenterInfo":{"@class":"com.netflix.appinfo.MyDataCenterInfo","name":"MyOwn"}}}
                """;
        String sum = HexFormat.of().formatHex(Sha256.newDigest().digest(lines.getBytes(UTF_8)));
        byte[] file = (lines + "{\"later\":1,\"sha256\":\"" + sum + "\"}\n").getBytes(UTF_8);
        List<String> entries = new ArrayList<>();

        BackupReader.read(
                new ByteArrayInputStream(file), entry -> entries.add(entry.key().app() + " " + entry.version()));

        assertThat(entries).containsExactly("DB 3");
    }
}
