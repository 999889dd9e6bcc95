package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertNoProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.assertProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;

import org.junit.jupiter.api.Test;

class AddressCheckTest {
    private static AddressCheck check(String... settings) {
        return new AddressCheck(
                config(("name=a insecure=true cluster-secret-file=x " + String.join(" ", settings)).split(" ", -1)));
    }

    @Test
    void a_node_among_the_eureka_servers_is_found() {
        assertProblem(
                check(
                        "peers=http://a:8761,http://b:8761",
                        "eureka-peers=http://B:8761/eureka/,http://u:p@eureka:8761/eureka/"),
                "eureka-peers names nodes that peers names too: http://b:8761/eureka/",
                "--eureka-peers http://***@eureka:8761/eureka/");
    }

    @Test
    void a_raft_port_in_peers_is_found() {
        assertProblem(
                check("peers=http://a:8761,http://b:9761", "raft.members=a@a:9761,b@b:9761"),
                "peers names b:9761, which is the Raft port of b",
                "--peers http://a:8761,http://b:8761");
    }

    @Test
    void an_http_port_in_raft_members_is_found() {
        assertProblem(
                check("peers=http://a:8761,http://b:8761", "raft.members=a@a:8761,b@b:9761"),
                "raft.members gives a the port 8761, on which nodes serve HTTP",
                "--raft.members a@a:9761,b@b:9761");
    }

    @Test
    void http_to_nodes_with_tls_is_found() {
        String tls = "tls.key-file=key.pem tls.certificates-file=certificate.pem";
        assertProblem(
                check("peers=http://a:8761,dns:b:8761", tls),
                "serves https only: http://a:8761",
                "--peers https://a:8761,dns:b:8761");
        assertNoProblem(check("peers=https://a:8761", tls));
    }
}
