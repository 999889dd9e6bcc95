package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.protocol.dns.DnsNode;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * A program behind a forwarder such as CoreDNS. The forwarder tries the next node if a port is closed. It passes SERVFAIL
 * on, which leaves the program without an address, as NXDOMAIN does. Only a damaged member may refuse in that way.
 */
final class DnsReader extends PollingReader {
    private static final Name NAME = Name.fromConstantString("orders.service.rollcall.");

    DnsReader(NodeChoice nodes) {
        super(nodes);
    }

    @Override
    Optional<Set<String>> poll(VirtualNode node) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.dnsPort)) {
            socket.setSoTimeout((int) Eventually.PATIENCE.toMillis());
            // Thousands of queries would otherwise leave as many ports in TIME_WAIT.
            socket.setSoLinger(true, 0);
            Message response = DnsNode.exchange(socket, Message.newQuery(Record.newRecord(NAME, Type.A, DClass.IN)));
            if (response.getRcode() == Rcode.SERVFAIL && node.isDamaged()) {
                return Optional.empty();
            }
            return Optional.of(Set.copyOf(DnsNode.values(response, Section.ANSWER)));
        } catch (ConnectException closed) {
            return Optional.empty();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
