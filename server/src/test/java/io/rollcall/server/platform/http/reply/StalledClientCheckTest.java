package io.rollcall.server.platform.http.reply;

import static org.assertj.core.api.Assertions.assertThat;

import org.glassfish.grizzly.nio.transport.TCPNIOConnection;
import org.glassfish.grizzly.nio.transport.TCPNIOTransportBuilder;
import org.junit.jupiter.api.Test;

class StalledClientCheckTest {
    @Test
    void a_client_that_makes_progress_is_not_disconnected() {
        TCPNIOConnection reader =
                new TCPNIOConnection(TCPNIOTransportBuilder.newInstance().build(), null);
        reader.getAsyncWriteQueue().reserveSpace(4_000_000);
        StalledClientCheck check = new StalledClientCheck(reader, 15);
        for (int i = 0; i < 5; i++) {
            assertThat(check.hasProgress()).isTrue();
            reader.getAsyncWriteQueue().releaseSpace(1);
        }
        assertThat(check.hasProgress()).isTrue();
        assertThat(check.hasProgress()).isFalse();
    }
}
