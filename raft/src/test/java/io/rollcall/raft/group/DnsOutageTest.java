package io.rollcall.raft.group;

import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.register;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.transport.link.LinkThreads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class DnsOutageTest {
    @AutoClose
    private final Stores stores;

    /** The result of each DNS look-up: true if the name is found. Look-ups hang while this future is incomplete. */
    private volatile CompletableFuture<Boolean> answer = CompletableFuture.completedFuture(true);

    DnsOutageTest(@TempDir Path directory) {
        List<Member> named = Stores.freeMembers(3).stream()
                .map(member -> new Member(member.id(), "localhost", member.port()))
                .toList();
        stores = new Stores(directory, named)
                .withHosts(new KnownHosts(this::resolve, LinkThreads.pool("dns"), System::nanoTime));
    }

    private List<InetAddress> resolve(String host) throws UnknownHostException {
        if (!answer.join()) {
            throw new UnknownHostException(host);
        }
        return List.of(InetAddress.getLoopbackAddress());
    }

    @Test
    void members_elect_a_leader_and_start_an_engine_while_dns_hangs() {
        String first = stores.startAll().leader().status().self();
        answer = new CompletableFuture<>();
        try {
            stores.stop(first);
            committed(stores.follower(), register("after"));

            Stores.eventually(stores.start(first), register("again"));
        } finally {
            answer.complete(true);
        }
    }

    @Test
    void members_that_start_without_dns_say_so_and_run_when_it_returns() {
        answer = CompletableFuture.completedFuture(false);
        RaftStore named = stores.start("n0");
        RaftStore bound = stores.bind("127.0.0.1").start("n1");
        stores.start("n2");
        Stores.await(() -> named.status().why().contains("DNS does not resolve the host name localhost"));
        Stores.await(() -> bound.status().why().contains("n2 (DNS has no address for localhost)"));

        answer = CompletableFuture.completedFuture(true);

        committed(stores.leader(), register("after"));
    }
}
