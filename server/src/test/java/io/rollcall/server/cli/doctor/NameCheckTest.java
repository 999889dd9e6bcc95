package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertNoProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.assertProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;

import io.rollcall.server.platform.discovery.Dns;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class NameCheckTest {
    private static final String SECRET = "cluster-secret-file=x";

    /** A hosts file. */
    private record Hosts(String name, List<String> found) implements Dns {
        static Hosts of(String name, String... addresses) {
            return new Hosts(name, List.of(addresses));
        }

        @Override
        public List<String> addresses(String host) throws IOException {
            if (!host.equals(name)) {
                throw new IOException("unknown");
            }
            return found;
        }

        @Override
        public List<Target> targets(String service) {
            throw new AssertionError(service);
        }
    }

    @Test
    void a_name_without_an_address_is_found() {
        assertProblem(
                new NameCheck(config("peers=http://b:8761,http://10.0.0.7:8761", SECRET), Hosts.of("c", "10.0.0.8")),
                "peers names the host b, of which this machine finds no address",
                "ADDRESS b   (file /etc/hosts, or a record at your name server)");
    }

    @Test
    void a_name_with_several_addresses_is_one_peer_only_with_dns() {
        Hosts hosts = Hosts.of("registry", "10.0.0.7", "10.0.0.8", "::1");
        assertProblem(
                new NameCheck(config("peers=http://registry:8761", SECRET), hosts),
                "registry has 2 addresses, and http://registry:8761 is one peer",
                "--peers dns:registry:8761");
        assertNoProblem(new NameCheck(config("peers=dns:registry:8761", SECRET), hosts));
    }

    @Test
    void a_member_whose_own_name_is_a_loopback_address_is_found() {
        String[] node = {"bind=0.0.0.0", "insecure=true", "name=a", "raft.members=a@host-a:9761"};
        Hosts debian = Hosts.of("host-a", "127.0.1.1");
        assertProblem(
                new NameCheck(config(node), debian),
                "this member would listen on 127.0.1.1, the address of host-a here",
                "raft.bind: 0.0.0.0");
        assertNoProblem(new NameCheck(config(node[0], node[1], node[2], node[3], "raft.bind=0.0.0.0"), debian));
    }

    @Test
    void another_node_whose_name_leads_to_this_machine_is_found() {
        assertProblem(
                new NameCheck(
                        config("bind=0.0.0.0", "insecure=true", "peers=http://b:8762", SECRET),
                        Hosts.of("b", "127.0.0.1")),
                "peers names b, which leads to this machine itself (127.0.0.1)",
                "ADDRESS b   (file /etc/hosts, in place of 127.0.0.1)");
    }
}
