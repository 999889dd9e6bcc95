package io.rollcall.server.protocol.nacos.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.connections.Connections;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TlsDetectorTest {
    private static final byte[] START_OF_HELLO = {22, 3, 1};

    @AutoClose
    private final LocalNode node = new LocalNode();

    private final Connections connections = node.node.http().connections();
    private final EmbeddedChannel channel = new EmbeddedChannel(new TlsDetector(connections, session -> {}));

    @Test
    void a_connection_that_closes_before_its_handshake_frees_also_the_writes_that_follow_a_failed_one() {
        ByteBuf settings = Unpooled.buffer(1);
        ByteBuf goAway = Unpooled.buffer(1);
        var _ = channel.write(settings).addListener(failed -> {
            var unusedToo = channel.write(goAway);
        });

        assertThat(channel.close().isSuccess()).isTrue();

        assertThat(List.of(settings.refCnt(), goAway.refCnt())).containsExactly(0, 0);
    }

    @Test
    void a_client_that_sends_more_than_a_hello_before_its_turn_is_disconnected() {
        channel.writeInbound(Unpooled.wrappedBuffer(Arrays.copyOf(START_OF_HELLO, 16_385)));

        assertThat(channel.isOpen()).isFalse();
    }
}
