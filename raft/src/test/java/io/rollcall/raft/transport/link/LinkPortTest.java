package io.rollcall.raft.transport.link;

import static io.rollcall.raft.transport.link.Members.answer;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.testkit.Eventually;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkPortTest {
    @AutoClose
    private final Members members = new Members();

    /** Waits until the other side has closed the connection. Fails if it sends anything before. */
    private static void assertClosed(Socket socket) throws IOException {
        int next;
        try {
            next = socket.getInputStream().read();
        } catch (SocketException reset) {
            return; // The other side had not read everything.
        }
        assertThat(next).isEqualTo(-1);
    }

    private static LinkConnection asking(LinkConnection caller, int requests) {
        for (int id = 1; id <= requests; id++) {
            caller.add(new Message(0, id, new byte[3]));
        }
        caller.flush();
        return caller;
    }

    /** The port counts a member after it has answered its greeting, so this waits for the answer to a request. */
    private LinkConnection served(LinkPort port, String id) throws IOException {
        LinkConnection caller = asking(members.greet(port.number(), id), 1);
        assertThat(caller.read().body()).hasSize(3);
        return caller;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"GET / HTTP/1.1\r\n\r\n", "\u0016\u0003\u0001\u0000\u0010hello", "RCRAFT\u0000\u0002\u0000"})
    void a_caller_that_is_no_member_is_disconnected_without_an_answer(String first) throws Exception {
        Socket stranger = members.connect(members.port(Members.ECHO).number());
        stranger.getOutputStream().write(first.getBytes(US_ASCII));
        assertClosed(stranger);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, LinkConnection.MAX_BODY + 1})
    void a_message_of_an_impossible_length_ends_its_connection_only(int length) throws Exception {
        LinkPort port = members.port(Members.ECHO);
        MemberLink other = members.link(port.number());
        Socket socket = members.connect(port.number());
        Greeting.call(socket.getInputStream(), socket.getOutputStream(), "n3", "n2", new byte[0]);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(LinkConnection.HEADER).putInt(length).array());
        assertClosed(socket);
        assertThat(answer(other.request(0, new byte[7]))).hasSize(7);
    }

    @Test
    void strangers_keep_no_member_from_connecting() throws Exception {
        LinkPort port = members.port(Members.ECHO);
        Queue<Socket> strangers = new ArrayDeque<>();
        for (int i = 0; i <= 2 * Callers.MAX_NEW; i++) {
            strangers.add(members.connect(port.number()));
            // The wait also keeps room in the queue of the operating system, which delays a caller when it is full.
            if (strangers.size() > Callers.MAX_NEW) {
                assertClosed(strangers.remove());
            }
        }
        assertThat(answer(members.link(port.number()).request(0, new byte[7]))).hasSize(7);
    }

    @Test
    void there_is_a_limit_for_the_number_of_members() throws Exception {
        LinkPort port = members.port(Members.ECHO);
        for (int i = 0; i < Callers.MAX_MEMBERS; i++) {
            served(port, "m" + i);
        }
        LinkConnection tooMany = members.greet(port.number(), "n1");
        assertThatThrownBy(tooMany::read).isInstanceOf(IOException.class);
        served(port, "m7");
    }

    @Test
    void a_new_connection_of_a_member_replaces_its_last_one() throws Exception {
        LinkPort port = members.port(Members.ECHO);
        LinkConnection dead = served(port, "n3");
        served(port, "n3");
        assertThatThrownBy(dead::read).isInstanceOf(IOException.class);
    }

    @Test
    void a_member_whose_requests_hang_gets_a_limited_number_of_threads() throws Exception {
        Semaphore handled = new Semaphore(0);
        CompletableFuture<?> disk = new CompletableFuture<>();
        LinkPort port = members.port((from, kind, body, answer) -> {
            handled.release();
            disk.join();
            answer.send(body);
        });
        try {
            for (int i = 0; i < Callers.MAX_THREADS; i++) {
                asking(members.greet(port.number(), "n1"), 1);
                handled.acquire();
            }
            LinkConnection tooMany = members.greet(port.number(), "n1");
            assertThatThrownBy(tooMany::read).isInstanceOf(EOFException.class);
        } finally {
            disk.complete(null);
        }
        Eventually.asserted(() -> assertThatCode(() -> served(port, "n1")).doesNotThrowAnyException());
    }

    @Test
    void a_caller_that_reads_no_answers_blocks_no_thread_and_is_disconnected() throws Exception {
        byte[] large = new byte[100_000];
        AtomicInteger handled = new AtomicInteger();
        LinkPort port = members.port((from, kind, body, answer) -> {
            answer.send(large);
            handled.incrementAndGet();
        });
        LinkConnection caller = asking(members.greet(port.number(), "n3"), 300);
        // Their answers are much larger than what the operating system keeps for both sockets.
        Eventually.until("all requests are answered", () -> handled.get() == 300);

        asking(caller, 500);
        assertThatThrownBy(() -> {
                    while (true) {
                        caller.read();
                    }
                })
                .isInstanceOf(IOException.class);
    }

    @Test
    void a_fault_while_answering_ends_only_that_connection() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        LinkPort port = members.port((from, kind, body, answer) -> {
            if (requests.incrementAndGet() == 1) {
                throw new IllegalStateException("planted");
            }
            answer.send(body);
        });
        LinkConnection first = asking(members.greet(port.number(), "n3"), 1);
        assertThatThrownBy(first::read).isInstanceOf(IOException.class);
        assertThat(answer(members.link(port.number()).request(0, new byte[7]))).hasSize(7);
    }

    @Test
    void a_closed_port_closes_its_connections() throws Exception {
        LinkPort port = members.port(Members.ECHO);
        LinkConnection member = members.greet(port.number(), "n3");
        Socket silent = members.connect(port.number());
        port.close();
        assertThatThrownBy(member::read).isInstanceOf(IOException.class);
        assertClosed(silent);
    }
}
