package io.rollcall.server.cli.demo;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

final class SampleFleet {
    static final List<String> ZONES = List.of("zone-a", "zone-b", "zone-c");

    static final int HOSTS_PER_ZONE = 3;

    /** Short, so that users can watch instances expire. */
    static final LeaseTerms LEASE = new LeaseTerms(5, 15);

    /** The id that Spring's client gives itself in a container. */
    static final String WRONG_ADDRESS_ID = "3f2a9c1b7d4e:reviews:8090";

    private static final List<Service> SERVICES = List.of(
            new Service("cart", 4),
            new Service("catalog", 5),
            new Service("checkout", 4),
            new Service("customers", 3),
            new Service("gateway", 4),
            new Service("invoices", 3),
            new Service("mail", 2),
            new Service("orders", 5),
            new Service("payments", 4),
            new Service("reports", 3),
            new Service("reviews", 2),
            new Service("search", 4),
            new Service("shipping", 4),
            new Service("stock", 3));

    /** Only these applications fail at random. If all did, nearly all would soon count as flapping. */
    static final Set<String> UNSTABLE = Set.of("INVOICES", "REPORTS");

    private record Service(String name, int instances) {}

    /** @param zone an index of {@link #ZONES} */
    record Host(int zone, int number) {
        String name() {
            return "vm-" + (char) ('a' + zone) + number + ".shop.example";
        }

        String address() {
            return "10." + (20 + zone) + ".0." + number;
        }

        Instance instance(String service, String suffix, int port, String version) {
            Map<String, String> metadata = new LinkedHashMap<>();
            metadata.put("zone", ZONES.get(zone));
            metadata.put("version", version);
            return Instance.of(
                            service.toUpperCase(Locale.ROOT),
                            service + "-" + suffix,
                            name(),
                            address(),
                            new Port(port, true))
                    .withLease(LEASE)
                    .withMetadata(metadata);
        }
    }

    private SampleFleet() {}

    static List<Instance> instances() {
        List<Instance> all = new ArrayList<>();
        for (int kind = 0; kind < SERVICES.size(); kind++) {
            Service service = SERVICES.get(kind);
            for (int number = 1; number <= service.instances; number++) {
                int zone = all.size() % ZONES.size();
                int host = all.size() / ZONES.size() % HOSTS_PER_ZONE + 1;
                all.add(new Host(zone, host)
                        .instance(service.name, Integer.toString(number), 8_080 + kind, "1." + kind % 5 + ".0"));
            }
        }
        return all;
    }
}
