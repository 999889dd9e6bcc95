package io.rollcall.server.conformance.readers.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.protocol.dns.DnsNode;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * A program behind a forwarder such as CoreDNS. The forwarder tries the next node if a port is closed. It passes SERVFAIL
 * on, which leaves the program without an address, as NXDOMAIN does. Only a damaged member may refuse in that way.
 */
final class DnsReader extends PollingReader {
    private final Name name;

    DnsReader(NodeChoice nodes, String namespace) {
        super(nodes, namespace);
        name = Name.fromConstantString(
                "orders.service." + (namespace.equals("public") ? "" : namespace + ".ns.") + "rollcall.");
    }

    @Override
    Optional<Map<String, Shown>> poll(VirtualNode node) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.dnsPort)) {
            socket.setSoTimeout((int) Eventually.PATIENCE.toMillis());
            // Thousands of queries would otherwise leave as many ports in TIME_WAIT.
            socket.setSoLinger(true, 0);
            Message response = ask(socket, Type.A);
            if (response.getRcode() == Rcode.SERVFAIL && node.isDamaged()) {
                return Optional.empty();
            }
            Map<String, Shown> targets = targets(ask(socket, Type.SRV));
            assertThat(DnsNode.values(response, Section.ANSWER))
                    .as("the A records beside the SRV records")
                    .hasSameElementsAs(targets.keySet());
            return Optional.of(targets);
        } catch (ConnectException closed) {
            return Optional.empty();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private Message ask(Socket socket, int type) throws IOException {
        return DnsNode.exchange(socket, Message.newQuery(Record.newRecord(name, type, DClass.IN)));
    }

    /** SRV keeps only the ratio of the weights, so the lightest instance must have the weight 1. */
    private static Map<String, Shown> targets(Message response) {
        Map<Name, String> addresses = response.getSection(Section.ADDITIONAL).stream()
                .collect(Collectors.toMap(Record::getName, Record::rdataToString));
        List<SRVRecord> records = response.getSection(Section.ANSWER).stream()
                .map(SRVRecord.class::cast)
                .toList();
        double lightest = records.stream().mapToInt(SRVRecord::getWeight).min().orElse(1);
        return records.stream()
                .collect(Collectors.toMap(
                        record -> addresses.get(record.getTarget()),
                        record -> new Shown("UP", Math.rint(record.getWeight() / lightest), Map.of())));
    }

    @Override
    public Optional<Shown> translate(Shown instance) {
        return Optional.of(new Shown(instance.status(), instance.weight(), Map.of()))
                .filter(Shown::isUp);
    }
}
