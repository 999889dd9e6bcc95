package io.rollcall.server.protocol.dns;

import static io.rollcall.server.registry.routing.Backends.at;
import static io.rollcall.server.registry.routing.Backends.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.memory.Allocations;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Type;

/** Applications of several blocks, whose records the node keeps by block. */
class LargeApplicationTest {
    private static final String NAME = "many.service.rollcall";

    @AutoClose
    private final DnsNode dns = new DnsNode("cache-mib=64");

    @ParameterizedTest
    @ValueSource(ints = {Type.A, Type.SRV})
    void a_query_after_a_change_encodes_only_the_changed_block(int type) {
        long small = allocatedAmong(300, type);

        assertThat(allocatedAmong(3_000, type)).isLessThan(3 * small);
    }

    private long allocatedAmong(int instances, int type) {
        IntStream.range(0, instances).forEach(i -> dns.node.register(numbered("MANY", i)));
        Responder udp = dns.server.responder(Transport.UDP);
        byte[] query = DnsNode.query(NAME, type).toWire();
        return Allocations.ofReadAfter(
                round -> dns.node.register(at("MANY", "n0", "10.9.0." + round, 80)),
                () -> DnsNode.respond(udp, query, "127.0.0.1"));
    }

    @Test
    void a_host_appears_once_and_a_change_in_one_block_decides_the_weights_of_the_others() {
        IntStream.range(0, 200).forEach(i -> dns.node.register(at("MANY", "n" + i, "10.0.0.1", 80, "weight=0")));
        assertThat(dns.values(NAME, Type.A)).containsExactly("10.0.0.1");
        assertThat(dns.values(NAME, Type.SRV)).containsExactly("1 1 80 0a000001.addr.rollcall.");

        InstanceKey first = dns.node.register(at("MANY", "a", "10.0.0.2", 80, "weight=1"));
        assertThat(dns.values(NAME, Type.A)).containsExactly("10.0.0.2");
        assertThat(dns.values(NAME, Type.SRV)).containsExactly("1 1 80 0a000002.addr.rollcall.");

        InstanceKey light = dns.node.register(at("MANY", "n100", "10.0.0.1", 80, "weight=1"));
        InstanceKey heavy = dns.node.register(at("MANY", "z", "10.0.0.1", 80, "weight=2"));
        assertThat(dns.values(NAME, Type.SRV))
                .containsExactlyInAnyOrder("1 129 80 0a000002.addr.rollcall.", "1 258 80 0a000001.addr.rollcall.");

        dns.node.cancel(first);
        dns.node.cancel(light);
        dns.node.cancel(heavy);
        assertThat(dns.values(NAME, Type.A)).containsExactly("10.0.0.1");
    }
}
