package io.rollcall.raft.transport.link;

import static io.rollcall.raft.transport.link.Members.answer;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.raft.transport.link.LinkPort.Answer;
import io.rollcall.testkit.TcpProxy;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MemberLinkTest {
    @AutoClose
    private final Members members = new Members();

    private static byte[] bytes(int length, int seed) {
        byte[] made = new byte[length];
        Arrays.fill(made, (byte) seed);
        return made;
    }

    /** Answers the greeting that the link has begun, and waits until the link is open. */
    private void greetBack(ServerSocket listener, MemberLink link) throws Exception {
        Socket accepted = members.closing(listener.accept());
        CompletableFuture<Void> opened = link.open();
        Members.answerGreeting(accepted);
        answer(opened);
    }

    @Test
    void many_threads_get_the_answers_to_their_own_requests() throws Exception {
        Queue<Runnable> late = new ConcurrentLinkedQueue<>();
        LinkPort port = members.port((from, kind, body, answer) -> {
            // Every second answer overtakes the one before.
            if (kind == 0) {
                late.add(() -> answer.send(body));
            } else {
                answer.send(body);
                for (Runnable next = late.poll(); next != null; next = late.poll()) {
                    next.run();
                }
            }
        });
        MemberLink link = members.link(port.number());
        IntFunction<Future<?>> ask = thread -> members.writers.submit(() -> {
            // Requests that wait for the connection are sent in any order.
            link.open().join();
            for (int i = 0; i < 500; i++) {
                byte[] first = bytes(i, thread);
                byte[] second = bytes(i * 20, thread + 1);
                CompletableFuture<byte[]> one = link.request(0, first);
                CompletableFuture<byte[]> two = link.request(1, second);
                assertThat(two.join()).isEqualTo(second);
                assertThat(one.join()).isEqualTo(first);
            }
        });
        for (Future<?> thread : IntStream.range(0, 8).mapToObj(ask).toList()) {
            answer(thread);
        }
    }

    @Test
    void large_messages_pass_in_both_directions() throws Exception {
        MemberLink link = members.link(members.port(Members.ECHO).number());
        List<CompletableFuture<byte[]>> answers = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            answers.add(link.request(0, bytes(4 << 20, i)));
            answers.add(link.request(0, bytes(i, i)));
        }
        for (int i = 0; i < 5; i++) {
            assertThat(answer(answers.get(2 * i))).isEqualTo(bytes(4 << 20, i));
            assertThat(answer(answers.get(2 * i + 1))).isEqualTo(bytes(i, i));
        }
    }

    @Test
    void notices_pass_in_both_directions_and_come_before_their_answer() throws Exception {
        CompletableFuture<String> heard = new CompletableFuture<>();
        LinkPort port = members.port((from, kind, body, answer) -> {
            if (kind < 0) {
                heard.complete(from + " " + new String(body, UTF_8));
            } else {
                answer.send(body, "committed".getBytes(UTF_8));
            }
        });
        MemberLink link = members.link(port.number());
        link.notice("lost without a connection".getBytes(UTF_8));
        answer(link.request(0, new byte[0]));
        assertThat(members.notices).containsExactly("committed".getBytes(UTF_8));
        link.notice("heartbeat".getBytes(UTF_8));
        assertThat(answer(heard)).isEqualTo("n1 heartbeat");
    }

    @Test
    void a_failed_request_has_the_reason_of_the_other_member() throws Exception {
        LinkPort port = members.port((from, kind, body, answer) -> answer.fail("not ready: " + from));
        assertThatThrownBy(() -> answer(members.link(port.number()).request(0, new byte[0])))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(FailedRequestException.class)
                .hasMessage("not ready: n1");
    }

    @Test
    void a_lost_connection_fails_its_requests_and_the_next_request_opens_another_one() throws Exception {
        CompletableFuture<Answer> unanswered = new CompletableFuture<>();
        LinkPort port = members.port((from, kind, body, answer) -> {
            if (kind == 0) {
                unanswered.complete(answer);
            } else {
                answer.send(body);
            }
        });
        TcpProxy proxy = new TcpProxy(port.number());
        members.closing(proxy::close);
        MemberLink link = members.link(proxy.port());
        CompletableFuture<byte[]> lost = link.request(0, new byte[3]);
        CompletableFuture<Boolean> hasConnection = lost.handle((answer, failure) -> link.isOpen());
        assertThat(answer(unanswered)).isNotNull();

        proxy.reset();
        assertThatThrownBy(() -> answer(lost)).cause().hasMessage("the connection to n2 was lost");
        assertThat(hasConnection.get())
                .as("whoever learns of the failure can open another connection")
                .isFalse();
        assertThat(answer(link.request(1, new byte[5]))).hasSize(5);
        assertThat(proxy.connections()).isEqualTo(2);
    }

    @Test
    void a_member_that_does_not_read_blocks_no_caller() throws Exception {
        ServerSocket silent = members.listen();
        MemberLink link = members.link(silent.getLocalPort());
        CompletableFuture<Void> _ = link.open();
        greetBack(silent, link);

        // Much more than the operating system keeps for both sockets.
        List<CompletableFuture<byte[]>> requests = IntStream.range(0, 1_000)
                .mapToObj(i -> link.request(0, new byte[i % 2 == 0 ? 10 : 60_000]))
                .toList();
        link.notice(new byte[100]);
        assertThat(requests).noneMatch(CompletableFuture::isDone);

        link.reconnect();
        for (CompletableFuture<byte[]> request : requests) {
            assertThatThrownBy(() -> answer(request)).hasCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void a_member_that_closes_the_connection_is_explained() throws Exception {
        ServerSocket closing = members.listen();
        CompletableFuture<Void> opened = members.link(closing.getLocalPort()).open();
        closing.accept().close();
        assertThatThrownBy(() -> answer(opened))
                .cause()
                .hasMessage("it closed the connection: does only one of both members use TLS?");
    }

    @Test
    void a_closed_link_opens_no_connection() throws Exception {
        MemberLink link = members.link(members.port(Members.ECHO).number());
        link.close();
        assertThatThrownBy(() -> answer(link.request(0, new byte[0]))).hasMessageContaining("this member stops");
    }
}
