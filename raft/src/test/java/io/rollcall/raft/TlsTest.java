package io.rollcall.raft;

import static io.rollcall.raft.Stores.await;
import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.eventually;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.tls.CertificatesInUse;
import io.rollcall.client.tls.PemFile;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MemberCertificates;
import io.rollcall.raft.model.PeerSecurity;
import io.rollcall.raft.model.PeerSecurity.MutualTls;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that authenticate each other with certificates, and refuse a stranger. */
@Tag("system")
public class TlsTest {
    /** On Linux, all of 127.0.0.0/8 is on loopback. */
    private static final String INSIDE = "127.0.0.2";

    private final Path directory;

    TlsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    public static MutualTls identity(Path directory, String name) {
        TestIdentity made = TestIdentity.create(directory, name);
        return new MutualTls(made.key(), made.certificate(), made.certificate());
    }

    @Test
    void a_new_member_whose_host_only_raft_add_names_joins() {
        TestAuthority company = TestAuthority.create(directory, "company");
        TestIdentity old = company.issue("old");
        TestIdentity added = company.issue("added", "ip:" + INSIDE, 300);
        try (Stores stores = new Stores(directory, 2)
                .with(new MutualTls(old.key(), old.certificate(), company.certificate()))
                .startAll()) {
            eventually(stores.follower(), register("x"));
            Member member = new Member("n2", INSIDE, Ports.free());
            RaftStore store = stores.with(new MutualTls(added.key(), added.certificate(), company.certificate()))
                    .start(
                            "n2",
                            List.of(stores.members().get(0), stores.members().get(1), member));

            stores.eventuallyChange(leader -> leader.add(member));

            eventually(store, register("y"));
            assertThat(store.get(Stores.key("x"))).isNotNull();
        }
    }

    @Test
    void members_with_certificates_agree_and_refuse_a_stranger() throws Exception {
        MutualTls ours = identity(directory, "ours");
        MutualTls strange = identity(directory, "strange");
        try (Stores stores = new Stores(directory, 3).with(ours).startAll()) {
            eventually(stores.follower(), register("x"));
            stores.atLeader(leader -> {
                leader.transfer("n2").join();
                assertThat(stores.leader()).isSameAs(stores.get("n2"));
            });

            // The stranger knows the cluster's name and a member's address, but has a certificate that it signed
            // itself.
            stores.stop("n2");
            stores.with(strange).start("n2");
            RaftStore stranger = stores.get("n2");
            await(() -> stranger.status().term() > 0);
            Awaitility.await()
                    .during(Duration.ofSeconds(2))
                    .atMost(1, TimeUnit.MINUTES)
                    .until(() -> stranger.status().leader() == null);
            committed(stores.leader(), register("y"));
            assertThat(stranger.get(Stores.key("y"))).isNull();
            assertThat(stranger.status().state()).isEqualTo(State.RUNNING);
        }
    }

    @Test
    void members_that_run_use_new_certificates_of_a_new_authority() throws Exception {
        TestAuthority before = TestAuthority.create(directory, "before");
        TestAuthority after = TestAuthority.create(directory, "after");
        MutualTls files = new MutualTls(
                directory.resolve("member.key"), directory.resolve("member.crt"), directory.resolve("trusted.crt"));
        replace(files, before.issue("old"), before);
        try (Stores stores = new Stores(directory, 3).with(files).startAll()) {
            committed(stores.leader(), register("x"));

            replace(files, after.issue("new"), after);
            // This member accepts only the new authority, which the two others have to learn while they run.
            stores.stop("n2");
            committed(stores.leader(), register("y"));
            stores.start("n2");
            await(() -> stores.get("n2").get(Stores.key("y")) != null);

            MemberCertificates replaced = new MemberCertificates(
                    new CertificatesInUse(PemFile.certificates(files.certificates()), Optional.empty()),
                    new CertificatesInUse(PemFile.certificates(files.trusted()), Optional.empty()));
            await(() -> stores.get("n1").certificates().equals(replaced));
        }
    }

    private static void replace(MutualTls files, TestIdentity identity, TestAuthority authority) throws IOException {
        Files.copy(identity.key(), files.privateKey(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(identity.certificate(), files.certificates(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(authority.certificate(), files.trusted(), StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void a_member_behind_a_published_port_listens_on_raft_bind_and_takes_part() throws Exception {
        for (PeerSecurity security : List.of(PeerSecurity.LOOPBACK_ONLY, identity(directory, "published"))) {
            Stores stores = new Stores(directory.resolve(security.getClass().getSimpleName()), 3).with(security);
            Member inside = stores.members().get(0);
            try (stores;
                    TcpProxy port = new TcpProxy(
                            new InetSocketAddress(inside.host(), inside.port()),
                            new InetSocketAddress(INSIDE, inside.port()))) {
                // The forwarding port already uses this member's address in raft.members.
                stores.bind(INSIDE).start(inside.id());
                stores.bind(null).start("n1");
                stores.start("n2");
                stores.all().forEach(store -> await(store, State.RUNNING));

                stores.eventuallyLeads(inside.id());
                eventually(stores.get("n1"), register("x"));
                assertThat(port.connections())
                        .as("the others use its address in raft.members")
                        .isPositive();
                assertThat(stores.get("n1").status().members())
                        .contains(new StoreStatus.MemberAt(inside.id(), inside.address()));

                stores.stop("n2");
                eventually(stores.get("n1"), register("y"));
            }
        }
    }

    @Test
    void members_without_tls_are_refused_anywhere_but_on_loopback() {
        List<Member> far = List.of(new Member("a", "127.0.0.1", 1), new Member("b", "10.0.0.2", 2));
        assertThatThrownBy(() -> settings(far, PeerSecurity.LOOPBACK_ONLY))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not on loopback");
        assertThat(settings(far, PeerSecurity.INSECURE).members()).hasSize(2);
    }

    @Test
    void a_single_member_without_tls_listens_only_on_loopback() {
        List<Member> alone = List.of(new Member("a", "10.0.0.1", 1));

        assertThat(settings(alone, PeerSecurity.LOOPBACK_ONLY).listeningHost()).isEqualTo("127.0.0.1");
        assertThat(settings(alone, PeerSecurity.INSECURE).listeningHost()).isEqualTo("10.0.0.1");
    }

    private RaftSettings settings(List<Member> members, PeerSecurity security) {
        return new RaftSettings("a", "test", directory, members, security, Stores.ELECTION, Stores.LIMITS, null, false);
    }
}
