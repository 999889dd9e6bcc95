package io.rollcall.raft.transport.link;

import io.rollcall.raft.Stores;
import io.rollcall.raft.transport.link.LinkPort.Requests;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Opens ports and links on loopback, and closes them all. */
public final class Members implements AutoCloseable {
    static final int PATIENCE_MILLIS = (int) Eventually.PATIENCE.toMillis();

    /** A busy machine may outlast the product's limits. A link connects again without a pause. */
    static final Wire.Timing PATIENT = new Wire.Timing(PATIENCE_MILLIS, PATIENCE_MILLIS, 0);

    public static final Wire PLAIN = new PlainWire(PATIENT);

    static final Requests ECHO = (from, kind, body, answer) -> answer.send(body);

    /** Notices that the links have received. */
    final BlockingQueue<byte[]> notices = new LinkedBlockingQueue<>();

    final ExecutorService writers = Executors.newCachedThreadPool();
    private final Deque<Closeable> opened = new ArrayDeque<>();

    <T extends Closeable> T closing(T made) {
        opened.push(made);
        return made;
    }

    LinkPort port(Wire wire, Requests requests) throws IOException {
        return closing(LinkPort.open(Ports.loopback(0), wire, requests));
    }

    LinkPort port(Requests requests) throws IOException {
        return port(PLAIN, requests);
    }

    MemberLink link(Wire wire, int port) {
        return closing(new MemberLink(
                "n1", "n2", "127.0.0.1", port, Stores.hosts(), wire, writers, notices::add, () -> new byte[0]));
    }

    MemberLink link(int port) {
        return link(PLAIN, port);
    }

    /** Opens a port at which the test itself accepts and answers. */
    ServerSocket listen() throws IOException {
        ServerSocket listener = closing(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        listener.setSoTimeout(PATIENCE_MILLIS);
        return listener;
    }

    /** Connects without a greeting. */
    Socket connect(int port) throws IOException {
        Socket socket = closing(new Socket());
        socket.connect(Ports.loopback(port));
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }

    /** Connects as the member {@code id}, and leaves it to the test to read and write. */
    LinkConnection greet(int port, String id) throws IOException {
        Socket socket = connect(port);
        Greeting.call(socket.getInputStream(), socket.getOutputStream(), id, "n2", new byte[0]);
        return new LinkConnection(socket, socket, writers);
    }

    static void answerGreeting(Socket caller) throws IOException {
        Greeting.answer(caller.getInputStream(), caller.getOutputStream(), new Reception() {});
    }

    /** A link from n1 to the member n0 of a real store. */
    public static MemberLink linkToStore(int port, byte[] payload) {
        return new MemberLink(
                "n1", "n0", "127.0.0.1", port, Stores.hosts(), PLAIN, Runnable::run, notice -> {}, () -> payload);
    }

    public static <T> T answer(Future<T> request) throws Exception {
        return request.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() throws IOException {
        for (Closeable each : opened) {
            each.close();
        }
        writers.shutdown();
    }
}
