package io.rollcall.raft.engine;

import static io.rollcall.raft.Stores.await;
import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.propose;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.TlsTest;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.PeerSecurity;
import io.rollcall.raft.model.StoreStatus.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that cannot open its port or its files names the cause. It starts by itself once the cause is gone. */
@Tag("system")
class StartCheckTest {
    private final Path directory;

    StartCheckTest(@TempDir Path directory) {
        this.directory = directory;
    }

    /** Returns the refusal of a first write, which starts a member without other members. */
    private static String refusal(RaftStore store) {
        ProposeResult result = propose(store, register("x"));
        assertThat(result).isInstanceOf(ProposeResult.Refused.class);
        assertThat(store.status().state()).isEqualTo(State.STALLED);
        String why = ((ProposeResult.Refused) result).why();
        assertThat(store.status().why()).isEqualTo(why);
        return why;
    }

    @Test
    void a_member_whose_port_is_taken_names_the_port_and_starts_once_it_is_free() throws IOException {
        ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        try (Stores stores = new Stores(directory, List.of(new Member("a", "127.0.0.1", taken.getLocalPort())))) {
            RaftStore store = stores.start("a");
            assertThat(refusal(store))
                    .startsWith("the Raft port " + taken.getLocalPort() + " on 127.0.0.1 cannot be opened: ")
                    .contains("Stop the process that uses it, or give member a in raft.members another port");

            taken.close();
            await(store, State.RUNNING);
            committed(store, register("x"));
        }
    }

    @Test
    void the_error_for_an_address_of_another_machine_names_raft_bind() {
        // 192.0.2.0/24 is reserved for documentation. Nothing is sent there, because listening on the address fails.
        Member elsewhere =
                new Member("a", "192.0.2.1", Stores.freeMembers(1).get(0).port());
        try (Stores stores = new Stores(directory, List.of(elsewhere)).with(PeerSecurity.INSECURE)) {
            RaftStore store = stores.start("a");
            assertThat(refusal(store))
                    .contains("192.0.2.1, from member a in raft.members, is not an address of this machine")
                    .contains("set raft.bind");
            stores.stop("a");

            committed(stores.bind("127.0.0.1").start("a"), register("x"));
        }
    }

    @Test
    void a_tls_file_that_the_engine_cannot_use_is_named_with_its_key() throws Exception {
        PeerSecurity.MutualTls good = TlsTest.identity(directory, "good");
        Path missing = directory.resolve("missing.pem");
        Path text = Files.writeString(directory.resolve("text.pem"), "hello");
        assertTlsRefused(
                new PeerSecurity.MutualTls(good.privateKey(), missing, good.trusted()),
                "raft.tls-certificates-file: " + missing + " cannot be read: the file does not exist");
        assertTlsRefused(
                new PeerSecurity.MutualTls(good.privateKey(), good.certificates(), text),
                "raft.tls-trusted-file: " + text + " has no certificates in PEM");
        assertTlsRefused(
                new PeerSecurity.MutualTls(text, good.certificates(), good.trusted()),
                "raft.tls-key-file: " + text + " has no private key in PEM",
                "openssl pkcs8 -topk8 -nocrypt -in " + text);
    }

    private void assertTlsRefused(PeerSecurity tls, String... words) {
        try (Stores stores = new Stores(directory, 1).with(tls)) {
            assertThat(refusal(stores.start("n0"))).contains(words);
        }
    }

    @Test
    void raft_bind_opens_no_port_to_others_without_tls_and_takes_no_port() {
        Stores stores = new Stores(directory, 1);
        for (String bind : List.of("0.0.0.0", "::", "10.0.0.1")) {
            assertThatThrownBy(() -> stores.bind(bind).settings("n0", stores.members()))
                    .hasMessageContaining("the Raft port on " + bind)
                    .hasMessageContaining("no TLS between members");
        }
        assertThatThrownBy(() -> stores.bind("127.0.0.1:9761").settings("n0", stores.members()))
                .hasMessageContaining("the port is the one that raft.members has");
        assertThatThrownBy(() -> stores.bind("127.0.0.1").settings("n0", List.of()))
                .hasMessageContaining("raft.members");
    }
}
