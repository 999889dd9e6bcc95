package io.rollcall.server.protocol.dns;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers datagrams until its channel is closed. It has one thread and no queue but the socket's buffer. A flood therefore
 * takes at most one processor and no heap, and the kernel drops the excess.
 */
record UdpListener(DatagramChannel channel, Responder responder) implements Runnable {

    private static final Logger log = LoggerFactory.getLogger(UdpListener.class);

    @Override
    public void run() {
        ByteBuffer query = ByteBuffer.allocate(Transport.MAX_QUERY_BYTES);
        while (channel.isOpen()) {
            try {
                InetSocketAddress client = (InetSocketAddress) channel.receive(query.clear());
                ByteBuffer response = responder.respond(query.flip(), client.getAddress());
                if (response != null) {
                    channel.send(response, client);
                }
            } catch (IOException failed) {
                log.debug("a DNS datagram was not received or sent", failed);
            }
        }
    }
}
