package io.rollcall.server.protocol.dns;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.protocol.dns.Offers.NamedHost;
import io.rollcall.server.protocol.dns.QueryName.Form;
import io.rollcall.server.protocol.dns.QueryName.Reading;
import io.rollcall.server.registry.read.BlockValues;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.DerivedCache;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.restart.RestartGrace;
import io.rollcall.server.registry.routing.Services;
import io.rollcall.server.registry.view.ListVersion;
import io.rollcall.server.registry.watch.CallerTable;
import io.rollcall.server.registry.watch.Pollers;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/** Finds the records of a name in the current view of the registry. Thread-safe. */
final class ServiceZone {

    private final Domain domain;
    private final HostAddresses hosts;

    /** Gives the address of this node for that of a client. */
    private final UnaryOperator<InetAddress> ownAddress;

    private final Predicate<Namespace> isShown;
    private final RegistryReader reader;
    private final Services byName;
    private final Pollers pollers;
    private final CallerTable callers;
    private final BooleanSupplier isSynchronized;
    private final RestartGrace grace;
    private final DerivedCache<String, ServiceRecords> services;

    ServiceZone(NodeContext node, Domain domain, HostAddresses hosts, UnaryOperator<InetAddress> ownAddress) {
        this.domain = domain;
        this.hosts = hosts;
        this.ownAddress = ownAddress;
        this.isShown = DnsFeature.shownNamespaces(node.config());
        this.reader = node.reader();
        this.byName = new Services(reader);
        this.pollers = node.core().watches().pollers();
        this.callers = node.core().watches().callers();
        this.isSynchronized = node::mayBeRead;
        this.grace = node.grace().protect("dns", "dns");
        this.services = reader.newCache((key, records) -> key.length() + records.bytes());
    }

    Domain domain() {
        return domain;
    }

    /** Writes the records of a name in the domain, or the SOA record if it has none of this type. */
    ResponseCode answer(byte[] wireName, int type, InetAddress client, ResponseWriter out) {
        QueryName name = domain.read(wireName);
        ResponseCode code = name == QueryName.Fixed.INVALID ? ResponseCode.NO_SUCH_NAME : ResponseCode.OK;
        if (name instanceof QueryName.Service service) {
            code = answer(service, type, client, out);
        } else if (name instanceof QueryName.Address named) {
            InetAddress address = IpLiteral.of(HexFormat.of().parseHex(named.hex()));
            if (type == Type.ANY || type == (address instanceof Inet4Address ? Type.A : Type.AAAA)) {
                out.answer(Domain.fixedAddress(address));
            }
        } else if (name == QueryName.Fixed.APEX && (type == Type.SOA || type == Type.ANY)) {
            out.answer(domain.soa());
        } else if (name == QueryName.Fixed.APEX && type == Type.NS) {
            InetAddress address = ownAddress.apply(client);
            out.answerServer(domain.server(address), Domain.fixedAddress(address));
        }
        if (code == ResponseCode.OK || code == ResponseCode.NO_SUCH_NAME) {
            out.authoritative();
            if (!out.hasAnswers() && !out.isTruncated()) {
                out.negative(domain);
            }
        }
        return code;
    }

    /** Writes the addresses of a name outside the domain, if it is a registered host name. */
    ResponseCode answerTarget(Name name, int type, ResponseWriter out) {
        AddressRecords found =
                type == Type.A || type == Type.AAAA ? hosts.ofTarget(name, out::await) : AddressRecords.NONE;
        if (found.isEmpty()) {
            return ResponseCode.REFUSED;
        }
        write(found, type, out);
        return ResponseCode.OK;
    }

    private ResponseCode answer(QueryName.Service name, int type, InetAddress client, ResponseWriter out) {
        if (!isShown.test(name.namespace())) {
            return ResponseCode.HIDDEN_NAMESPACE;
        }
        if (!isSynchronized.getAsBoolean()) {
            return ResponseCode.NOT_SYNCHRONIZED;
        }
        pollers.polledAndCaches(client, domain.ttl());
        CallerList list = reader.list(name.namespace());
        // An alias never hides an application, under any reading.
        boolean isApplication = false;
        for (Reading reading : name.readings()) {
            isApplication |= list.has(reading.application());
        }
        for (Reading reading : name.readings()) {
            ListVersion version =
                    isApplication ? list.version(reading.application()) : byName.version(list, reading.application());
            if (version != null) {
                noteCaller(name, reading, client);
                ServiceRecords records = records(list, name, reading, version);
                return write(records, name, reading.form(), type, client, out)
                        ? ResponseCode.OK
                        : absent(list, name, records.isKnown);
            }
        }
        // Without instances, any reading may name the application that the client means.
        name.readings().forEach(reading -> noteCaller(name, reading, client));
        return absent(list, name, false);
    }

    private void noteCaller(QueryName.Service name, Reading reading, InetAddress client) {
        callers.read(
                CallerTable.Interest.of(name.namespace(), reading.application(), client, null, "DNS"), domain.ttl());
    }

    private ResponseCode absent(CallerList list, QueryName.Service name, boolean isKnown) {
        // NXDOMAIN would tell resolvers that no name below this one exists either (RFC 8020).
        if (name.isBranch() || byName.hasNamesBelow(list, name.labels())) {
            return ResponseCode.OK;
        }
        return isKnown || grace.mayDeny() ? ResponseCode.NO_SUCH_NAME : ResponseCode.RESTARTED;
    }

    private ServiceRecords records(CallerList list, QueryName.Service name, Reading reading, ListVersion version) {
        Namespace namespace = name.namespace();
        String scope = reading.form() == Form.SRV_BELOW ? name.scope() : "";
        String key = namespace.isPublic() && reading.tags().isEmpty() && scope.isEmpty()
                ? reading.application()
                : namespace + "/" + reading.application() + reading.tags() + scope;
        return services.get(key, version, grant -> {
            ServiceRecords last = services.last(key);
            return new ServiceRecords(
                    new BlockValues<>(
                            byName.blocks(list, reading.application()),
                            last == null ? null : last.blocks,
                            grant,
                            block -> Offers.of(
                                    Services.endpoints(list, reading.application(), block),
                                    reading.tags(),
                                    scope,
                                    domain)),
                    grant);
        });
    }

    /** Returns false if the name has no records of any type. */
    private boolean write(
            ServiceRecords records,
            QueryName.Service name,
            Form form,
            int type,
            InetAddress client,
            ResponseWriter out) {
        if (records.isEmpty()) {
            return false;
        }
        if (form == Form.HOST) {
            long hash = name.hostHash();
            List<NamedHost> named = records.namedHosts.stream()
                    .filter(host -> host.hash() == hash)
                    .toList();
            writeAddresses(AddressRecords.NONE, named, type, out);
            return !named.isEmpty();
        }
        if (type == Type.SRV) {
            if (!records.namedHosts.isEmpty()) {
                hosts.noteTargets(records.namedHosts);
            }
            out.answerServices(records.ring(), client);
        } else if (form == Form.ALL) {
            writeAddresses(records.addresses, records.namedHosts, type, out);
        } else if (type == Type.ANY && !records.ring().records().isEmpty()) {
            out.answerService(
                    records.ring(), records.ring().records().get(records.ring().firstFor(client)));
        }
        return true;
    }

    /** A CNAME is the last resort: dnsmasq and CoreDNS do not follow it, and in other resolvers it hides the SRV records. */
    private void writeAddresses(AddressRecords registered, List<NamedHost> named, int type, ResponseWriter out) {
        if (named.isEmpty()) {
            write(registered, type, out);
        } else if (type == Type.A || type == Type.AAAA || type == Type.CNAME || type == Type.ANY) {
            AddressRecords all = registered.and(hosts.of(named, out::await));
            if (all.isEmpty()) {
                out.answerAny(named, NamedHost::alias);
            } else {
                write(all, type, out);
            }
        }
    }

    private static void write(AddressRecords addresses, int type, ResponseWriter out) {
        if (type == Type.ANY && !addresses.isEmpty()) {
            // One record, so that ANY amplifies nothing (RFC 8482).
            out.answerAny(addresses.a().isEmpty() ? addresses.aaaa() : addresses.a(), record -> record);
        } else if (type == Type.A || type == Type.AAAA) {
            out.answerShuffled(type == Type.A ? addresses.a() : addresses.aaaa());
        }
    }
}
