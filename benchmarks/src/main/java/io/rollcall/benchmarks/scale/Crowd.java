package io.rollcall.benchmarks.scale;

import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Many watchers on one selector. Each records when a marker arrives, and parses nothing else, so that the program uses
 * little processor time compared with the server.
 */
public final class Crowd implements AutoCloseable {
    /** Bytes kept between two reads, because a marker may be split. Longer than any marker. */
    private static final int REST_BYTES = 48;

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Selector selector = Selector.open();
    private final List<Member> members = new ArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(262_144);
    private byte[] marker = {};
    private int open;

    private static final class Member {
        private final byte[] rest = new byte[REST_BYTES];
        private int restLength;
        private long foundAt;
    }

    public Crowd() throws IOException {}

    /** Connects further watchers and reads until each has received the complete snapshot. */
    public void join(int port, int count) throws IOException {
        marker = "\nid: ".getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < count; i++) {
            SocketChannel channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            channel.write(ByteBuffer.wrap(
                    "GET /api/v1/watch HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.UTF_8)));
            channel.configureBlocking(false);
            Member member = new Member();
            members.add(member);
            channel.register(selector, SelectionKey.OP_READ, member);
            open++;
            if (i % 50 == 49) {
                read(1);
            }
        }
        await();
    }

    /**
     * Changes an instance, and returns the nanoseconds from the request until each watcher received the change, in
     * ascending order.
     *
     * @param mark a text that no earlier change contains
     */
    public long[] change(int port, Instance instance, String mark) throws IOException {
        expect("\"" + mark + "\"");
        long sent = System.nanoTime();
        HttpConnection.exchange(port, HttpConnection.put(LoadRequest.path(instance) + "/metadata?mark=" + mark))
                .expect(200, "a change");
        return Arrays.stream(await()).map(received -> received - sent).toArray();
    }

    /** Sets the marker that all watchers wait for. */
    private void expect(String text) {
        marker = text.getBytes(StandardCharsets.UTF_8);
        for (Member member : members) {
            member.foundAt = 0;
            member.restLength = 0;
        }
        open = members.size();
    }

    /** Reads until all watchers have found the marker, and returns the times in ascending order. */
    private long[] await() throws IOException {
        long until = System.nanoTime() + TIMEOUT_NANOS;
        while (open > 0 && System.nanoTime() < until) {
            read(10);
        }
        if (open > 0) {
            throw new IOException(open + " of " + members.size() + " watchers did not receive the marker");
        }
        return members.stream().mapToLong(member -> member.foundAt).sorted().toArray();
    }

    private void read(long millis) throws IOException {
        selector.select(millis);
        for (SelectionKey key : selector.selectedKeys()) {
            Member member = (Member) key.attachment();
            buffer.clear();
            buffer.put(member.rest, 0, member.restLength);
            if (((SocketChannel) key.channel()).read(buffer) < 0) {
                throw new IOException("the server ended a watch");
            }
            scan(member);
        }
        selector.selectedKeys().clear();
    }

    private void scan(Member member) {
        byte[] bytes = buffer.array();
        int length = buffer.position();
        if (member.foundAt == 0 && contains(bytes, length)) {
            member.foundAt = System.nanoTime();
            open--;
        }
        member.restLength = Math.min(REST_BYTES, length);
        System.arraycopy(bytes, length - member.restLength, member.rest, 0, member.restLength);
    }

    private boolean contains(byte[] bytes, int length) {
        for (int at = 0; at + marker.length <= length; at++) {
            if (bytes[at] == marker[0] && Arrays.equals(bytes, at, at + marker.length, marker, 0, marker.length)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }
}
