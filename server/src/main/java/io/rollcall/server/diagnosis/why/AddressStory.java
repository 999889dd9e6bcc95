package io.rollcall.server.diagnosis.why;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.server.api.AddressesDocument.Source;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.platform.network.LocalAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Explains which address each kind of caller uses for a listed instance, where the registration came from, and which setting
 * changes the address. It resolves and calls nothing.
 */
public final class AddressStory {
    /** Docker's default host name. */
    private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{12}");

    private final InstanceFacts facts;
    private final String hostName;
    private final String ipAddr;
    private final AddressSources sources;
    private final boolean hidesSources;
    private final Optional<String> violation;
    private final Instant now;

    private AddressStory(List<InstanceFacts> known, List<HistoryDocument> histories, Instant now) {
        this.facts = known.get(0);
        this.hostName = Source.host(Objects.toString(facts.listed().hostName(), ""));
        this.ipAddr = Source.host(Objects.toString(facts.listed().ipAddr(), ""));
        this.sources = AddressSources.of(histories.stream().flatMap(history -> history.sources().stream()));
        this.hidesSources = histories.stream().anyMatch(history -> !history.showsAuthors());
        this.violation = known.stream()
                .map(each -> each.document().addressProblem())
                .filter(Objects::nonNull)
                .findFirst();
        this.now = now;
    }

    /** Empty if no node lists the instance. */
    public static Optional<AddressStory> of(List<NodeFindings> nodes, List<HistoryDocument> histories, Instant now) {
        List<InstanceFacts> known =
                nodes.stream().flatMap(node -> node.facts().stream()).toList();
        return known.isEmpty() ? Optional.empty() : Optional.of(new AddressStory(known, histories, now));
    }

    /** Says why calls may fail although the instance is up; empty if nothing suggests it. */
    public Optional<Diagnosis> doubt() {
        return sources.rivals(now)
                .map(rivals -> new Diagnosis("two machines use its id, " + rivals, rivalAdvice()))
                .or(() -> wrongAddress().map(cause -> new Diagnosis(cause, "If they do, " + advice())));
    }

    private Optional<String> wrongAddress() {
        // A node in the same Docker network sees the container's own address, and that network may resolve the id.
        boolean isDirect = sources.stating(hostName, ipAddr)
                .filter(source -> source.from().equals(ipAddr))
                .isPresent();
        if (isContainerId(hostName) && !isDirect) {
            return Optional.of("its host name " + hostName + " looks like a container id");
        }
        return sources.stranded(hostName, ipAddr)
                .map(stranded -> "it registered " + Words.printable(stranded.host()) + remark(stranded.host())
                        + ", from " + stranded.from());
    }

    /** The sentences, without advice that {@code diagnosis} gives already. */
    public List<String> lines(Diagnosis diagnosis) {
        List<String> lines = new ArrayList<>(callers());
        if (Borrowed.origin(facts.listed()).isEmpty()) {
            origin().ifPresent(lines::add);
            violation.ifPresent(
                    why -> lines.add("It stays while it sends heartbeats, but could not register anew: " + why + "."));
            if (!diagnosis.next().endsWith(advice())) {
                lines.add("If calls fail, " + advice());
            }
        }
        return lines.stream().map(Words::printable).toList();
    }

    /** Spring prefers the secure port, and the other protocols the plain one. */
    private List<String> callers() {
        Integer plain = facts.listed().port();
        Integer secure = facts.listed().securePort();
        Destination destination = new Destination(hostName, ipAddr, port(plain), port(secure), 1, false, "");
        String byHost = shown(hostName, secure != null ? secure : destination.port());
        String byAddress = shown(destination.address(), destination.port());
        return byHost.equals(byAddress)
                ? List.of("All callers use " + byHost + ".")
                : List.of(
                        "Spring with Eureka's client or Rollcall's starter calls " + byHost + ".",
                        "Nacos, DNS and the Consul catalog give " + byAddress + ".");
    }

    private static Port port(@Nullable Integer number) {
        return new Port(Objects.requireNonNullElse(number, 0), number != null);
    }

    private static String shown(String host, int port) {
        return (port == 0 ? host + " without a port" : HostAndPort.join(host, port)) + remark(host);
    }

    private static String remark(String host) {
        if (isContainerId(host)) {
            return ", which looks like a container id";
        }
        return LocalAddress.of(host)
                .map(kind -> switch (kind) {
                    case LOOPBACK -> ", which leads each caller to its own machine";
                    case LINK_LOCAL -> ", which no router forwards";
                    case DOCKER_BRIDGE -> ", which looks like an address inside Docker";
                })
                .orElse("");
    }

    private static boolean isContainerId(String host) {
        return CONTAINER_ID.matcher(host).matches();
    }

    private Optional<String> origin() {
        if (facts.listed().isPersistent()) {
            return Optional.ofNullable(facts.listed().metadata().get(CheckSpec.REGISTERED_FROM))
                    .map(from -> "It was registered from " + from + ".");
        }
        Optional<Source> last = sources.stating(hostName, ipAddr);
        if (last.isEmpty()) {
            return Optional.of(
                    hidesSources
                            ? "Only the roles operate and admin see where it registered from."
                            : "No node that responded knows where it registered from.");
        }
        Source source = last.get();
        String other = sources.all().stream()
                .filter(each -> !AddressSources.label(each).equals(AddressSources.label(source)))
                .findFirst()
                .map(each -> " This id also came from " + AddressSources.label(each) + ", "
                        + Words.time(Duration.between(each.last(), now)) + " ago.")
                .orElse("");
        return Optional.of("It registered from " + source.from() + "." + other);
    }

    private String advice() {
        if (facts.listed().isPersistent()) {
            return "register the entry again with an address that callers reach.";
        }
        if (facts.isFromNacos()) {
            String setting = facts.listed().metadata().containsKey("dubbo")
                    ? "the variable DUBBO_IP_TO_REGISTRY"
                    : "spring.cloud.nacos.discovery.ip";
            return "set " + setting + " to an address that callers reach.";
        }
        return "set eureka.instance.ip-address to an address that callers reach, and eureka.instance.prefer-ip-address=true."
                + " The starter also has both below spring.cloud.rollcall.instance.";
    }

    /** Nacos derives the id from the address. */
    private String rivalAdvice() {
        return facts.isFromNacos()
                ? "On each machine, " + advice()
                : "Callers get only one of them. Give each its own eureka.instance.instance-id, or"
                        + " spring.cloud.rollcall.instance.id for the starter.";
    }
}
