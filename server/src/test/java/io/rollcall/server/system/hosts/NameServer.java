package io.rollcall.server.system.hosts;

import io.rollcall.testkit.BackgroundTasks;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * A DNS server that can simulate an outage. Queries from its own host always succeed, so that commands on that host
 * still find the nodes.
 */
final class NameServer {
    enum State {
        ANSWERS,
        /** Answers SERVFAIL. */
        FAILS,
        /** Answers nothing. */
        HANGS
    }

    private static final int PORT = 53;
    private static final int TTL_SECONDS = 5;

    private final Map<String, InetAddress> records = new ConcurrentHashMap<>();
    private final DatagramSocket socket;
    private volatile State state = State.ANSWERS;

    private NameServer(DatagramSocket socket) {
        this.socket = socket;
    }

    /** Serves until the process ends. */
    static NameServer start(InetAddress address) throws IOException {
        NameServer server = new NameServer(new DatagramSocket(PORT, address));
        new BackgroundTasks(1).pausing(Duration.ofNanos(1), server::serveQuery);
        return server;
    }

    void put(String name, InetAddress address) {
        records.put(name, address);
    }

    InetAddress get(String name) {
        return Objects.requireNonNull(records.get(name), name);
    }

    void become(State next) {
        state = next;
    }

    private void serveQuery() {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        try {
            socket.receive(packet);
            State forSender = packet.getAddress().equals(socket.getLocalAddress()) ? State.ANSWERS : state;
            if (forSender != State.HANGS) {
                packet.setData(answer(new Message(packet.getData()), forSender).toWire());
                socket.send(packet);
            }
        } catch (IOException failed) {
            System.out.println("A DNS query got no answer: " + failed);
        }
    }

    private Message answer(Message query, State forSender) {
        Message answer = new Message(query.getHeader().getID());
        answer.getHeader().setFlag(Flags.QR);
        answer.getHeader().setFlag(Flags.RA);
        answer.addRecord(query.getQuestion(), Section.QUESTION);
        Name name = query.getQuestion().getName();
        InetAddress address = records.get(name.toString(true));
        if (forSender == State.FAILS) {
            answer.getHeader().setRcode(Rcode.SERVFAIL);
        } else if (address == null) {
            answer.getHeader().setRcode(Rcode.NXDOMAIN);
        } else if (query.getQuestion().getType() == Type.A) {
            answer.addRecord(new ARecord(name, DClass.IN, TTL_SECONDS, address), Section.ANSWER);
        }
        return answer;
    }
}
