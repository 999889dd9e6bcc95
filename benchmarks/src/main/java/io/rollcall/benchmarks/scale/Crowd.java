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
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * Many watchers on one selector. Each records when a mark arrives, and parses no JSON, so that the program uses
 * little processor time compared with the server.
 */
public final class Crowd implements AutoCloseable {
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(3);

    private final Selector selector = Selector.open();
    private final List<Member> members = new ArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(262_144);
    private int waiting;
    private long receivedBytes;

    private static final class Member {
        /** Empty if the watcher follows everything. */
        private final Set<String> applications;

        private WatchScanner scanner = new WatchScanner();
        private long foundAt;

        Member(List<String> applications) {
            this.applications = Set.copyOf(applications);
        }

        boolean follows(String application) {
            return applications.isEmpty() || applications.contains(application);
        }

        String path(String token) {
            if (applications.isEmpty()) {
                return "/api/v1/watch" + (token.isEmpty() ? "" : "?since=" + token);
            }
            return "/api/v1/watch/applications?names=" + String.join(",", applications)
                    + (token.isEmpty() ? "" : "&since=" + token);
        }
    }

    public Crowd() throws IOException {}

    /** Connects further watchers of everything, and reads until each has received the complete snapshot. */
    public void join(int port, int count) throws IOException {
        join(port, count, watcher -> List.of());
    }

    /** Connects watchers that follow some applications, whose names are in upper case. */
    public void join(int port, int count, IntFunction<List<String>> applications) throws IOException {
        join(port, count, applications, "");
    }

    /** Connects watchers of everything. All others start at the token of the first, which saves their snapshots. */
    public void joinWithoutSnapshots(int port, int count) throws IOException {
        join(port, 1);
        join(port, count - 1, watcher -> List.of(), members.getLast().scanner.token());
    }

    private void join(int port, int count, IntFunction<List<String>> applications, String token) throws IOException {
        for (int i = 0; i < count; i++) {
            Member member = new Member(applications.apply(i));
            members.add(member);
            connect(port, member, token);
        }
        await(members);
    }

    private void connect(int port, Member member, String token) throws IOException {
        SocketChannel channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        channel.write(StandardCharsets.UTF_8.encode(
                "GET " + member.path(token) + " HTTP/1.1\r\nHost: localhost\r\nRollcall-Application: CALLER\r\n\r\n"));
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ, member);
        waiting++;
        selector.selectNow();
        readSelected();
    }

    /**
     * Changes an instance, and returns the nanoseconds from the request until each of its followers received the change,
     * in ascending order.
     *
     * @param mark a text that no earlier change contains
     */
    public long[] change(int port, Instance instance, String mark) throws IOException {
        List<Member> followers = members.stream()
                .filter(member -> member.follows(instance.app()))
                .toList();
        followers.forEach(member -> member.scanner.expect(mark));
        waiting = followers.size();
        LoadRequest change = LoadRequest.register(instance.withMoreMetadata(Map.of("mark", mark)));
        long sent = System.nanoTime();
        HttpConnection.exchange(port, change.bytes()).expect(change.expected(), "a change");
        return Arrays.stream(await(followers)).map(received -> received - sent).toArray();
    }

    /**
     * Resumes each watch at another node with its last token. Returns the {@link System#nanoTime} at which each watcher
     * received the mark there, in ascending order.
     */
    public long[] move(int port, String mark) throws IOException {
        disconnect();
        for (Member member : members) {
            String token = member.scanner.token();
            member.scanner = new WatchScanner();
            member.scanner.expect(mark);
            connect(port, member, token);
        }
        return await(members);
    }

    /** Reads what has arrived, and returns the bytes that all watchers have received so far. */
    public long receivedBytes() throws IOException {
        while (selector.selectNow() > 0) {
            readSelected();
        }
        return receivedBytes;
    }

    /** Reads until no watcher waits, and returns the times of these watchers in ascending order. */
    private long[] await(List<Member> expecting) throws IOException {
        long until = System.nanoTime() + TIMEOUT_NANOS;
        while (waiting > 0 && System.nanoTime() < until) {
            selector.select(10);
            readSelected();
        }
        if (waiting > 0) {
            throw new IOException(waiting + " of " + expecting.size() + " watchers did not receive their event");
        }
        return expecting.stream().mapToLong(member -> member.foundAt).sorted().toArray();
    }

    private void readSelected() throws IOException {
        for (SelectionKey key : selector.selectedKeys()) {
            Member member = (Member) key.attachment();
            int length = ((SocketChannel) key.channel()).read(buffer.clear());
            if (length < 0) {
                throw new IOException("the server ended a watch");
            }
            receivedBytes += length;
            if (member.scanner.scan(buffer.array(), length)) {
                member.foundAt = System.nanoTime();
                waiting--;
            }
        }
        selector.selectedKeys().clear();
    }

    private void disconnect() throws IOException {
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
    }

    @Override
    public void close() throws IOException {
        disconnect();
        selector.close();
    }
}
