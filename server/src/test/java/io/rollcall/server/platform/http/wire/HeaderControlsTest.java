package io.rollcall.server.platform.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.glassfish.grizzly.http.util.MimeHeaders;
import org.junit.jupiter.api.Test;

class HeaderControlsTest {
    @Test
    void only_control_characters_are_refused_at_each_position_of_a_value() {
        for (int character = 0; character < 256; character++) {
            for (int position = 0; position < 19; position++) {
                byte[] value = " ~a".repeat(7).getBytes(StandardCharsets.US_ASCII);
                value[position] = (byte) character;
                MimeHeaders headers = new MimeHeaders();
                headers.addValue("authorization").setBytes(value);

                assertThat(RequestHead.wrong(headers, true, false) != null)
                        .as("character %d at position %d", character, position)
                        .isEqualTo((character < ' ' && character != '\t') || character == 0x7f);
            }
        }
    }
}
