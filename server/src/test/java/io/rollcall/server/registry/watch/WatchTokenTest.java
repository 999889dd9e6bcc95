package io.rollcall.server.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Tokens that no node has made. */
class WatchTokenTest {
    /** Returns a token with a valid checksum that names this number of writers. */
    private static String forged(int writers) {
        ByteBuffer token = ByteBuffer.allocate(4_000);
        token.put((byte) 1).putLong(7).putLong(0).put(new byte[5]);
        token.put((byte) ((writers & 0x7f) | 0x80)).put((byte) (writers >> 7));
        for (int writer = 0; writer < writers; writer++) {
            token.putLong(writer).put(new byte[2]);
        }
        token.put((byte) 0);
        CRC32 sum = new CRC32();
        sum.update(token.array(), 0, token.position());
        token.putInt((int) sum.getValue());
        byte[] bytes = new byte[token.position()];
        token.flip().get(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Test
    void a_forged_token_names_at_most_as_many_writers_as_a_real_one() {
        assertThat(WatchToken.read(forged(256)))
                .hasValueSatisfying(
                        token -> assertThat(token.position().writers()).hasSize(256));
        assertThatThrownBy(() -> WatchToken.read(forged(257)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the content of the token is invalid");
    }
}
