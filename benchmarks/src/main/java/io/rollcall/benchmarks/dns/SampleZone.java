package io.rollcall.benchmarks.dns;

import io.rollcall.benchmarks.Server;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** The applications that both servers answer for. Each instance has an address of its own. */
record SampleZone(int applications, int instances) {

    private static final int PORT = 8_080;

    private static String name(int application) {
        return "app" + application + ".service.rollcall";
    }

    private static String address(int number) {
        return "10." + (number >> 16) + "." + ((number >> 8) & 255) + "." + (number & 255);
    }

    void registerAt(Server node) {
        for (int number = 0; number < applications * instances; number++) {
            Instance instance = Instance.of(
                            "APP" + number / instances,
                            "i" + number,
                            address(number),
                            address(number),
                            new Port(PORT, true))
                    .withLease(new LeaseTerms(30, 3_600));
            HttpTarget.at(node.port())
                    .post("/eureka/apps/" + instance.app(), InstanceBody.of(instance))
                    .expect(204);
        }
    }

    List<String> dnsmasqLines() {
        List<String> lines = new ArrayList<>(List.of("local=/rollcall/"));
        for (int number = 0; number < applications * instances; number++) {
            String name = name(number / instances);
            String target = "0a%06x.addr.rollcall".formatted(number);
            lines.add("host-record=" + name + "," + target + "," + address(number));
            lines.add("srv-host=" + name + "," + target + "," + PORT + ",1,1");
        }
        return lines;
    }

    /** The input of dnsperf. */
    List<String> queries(String type) {
        return IntStream.range(0, applications)
                .mapToObj(each -> name(each) + " " + type)
                .toList();
    }

    /** Fails unless both ports give the same records for the last application. */
    void requireSameAnswers(int onePort, int otherPort) throws IOException {
        for (int type : List.of(Type.A, Type.SRV)) {
            List<String> one = records(onePort, type);
            List<String> other = records(otherPort, type);
            if (one.isEmpty() || !one.equals(other)) {
                throw new IOException("the servers give different records: " + one + " and " + other);
            }
        }
    }

    private List<String> records(int port, int type) throws IOException {
        Record question = Record.newRecord(Name.fromString(name(applications - 1), Name.root), type, DClass.IN);
        Message response = new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .send(Message.newQuery(question));
        return Stream.of(Section.ANSWER, Section.ADDITIONAL)
                .flatMap(section -> response.getSection(section).stream())
                .filter(record -> record.getType() != Type.OPT)
                .map(record -> record.getName() + " " + record.rdataToString())
                .sorted()
                .toList();
    }
}
