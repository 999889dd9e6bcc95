package io.rollcall.benchmarks.crashes;

import io.rollcall.client.model.Instance;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** The ports of instances. They close each connection at once, and listen until this process ends. */
final class Listeners {
    private final Selector selector;
    private final AtomicInteger accepted = new AtomicInteger();

    private Listeners(Selector selector) {
        this.selector = selector;
    }

    static Listeners open(List<Instance> instances) throws IOException {
        Listeners listeners = new Listeners(Selector.open());
        for (Instance instance : instances) {
            ServerSocketChannel.open(StandardProtocolFamily.INET)
                    .bind(new InetSocketAddress(
                            instance.ipAddr(), instance.port().number()))
                    .configureBlocking(false)
                    .register(listeners.selector, SelectionKey.OP_ACCEPT);
        }
        Thread thread = new Thread(listeners::accept, "listeners");
        thread.setDaemon(true);
        thread.start();
        return listeners;
    }

    int accepted() {
        return accepted.get();
    }

    private void accept() {
        try {
            while (true) {
                selector.select();
                for (SelectionKey key : selector.selectedKeys()) {
                    try (SocketChannel connection = ((ServerSocketChannel) key.channel()).accept()) {
                        if (connection != null) {
                            accepted.incrementAndGet();
                        }
                    }
                }
                selector.selectedKeys().clear();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
