package io.rollcall.spring;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Labels;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.spring.monitoring.Actuator;
import io.rollcall.spring.monitoring.WebServer;
import io.rollcall.spring.settings.CurrentSettings;
import io.rollcall.spring.settings.InitialStatus;
import io.rollcall.spring.settings.Zone;
import java.net.URI;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.commons.util.InetUtils;

/**
 * The instance of this application, computed from its current properties: the port is known once the server runs.
 * Thread-safe.
 */
public final class OwnRegistration implements Registration {
    private final CurrentSettings settings;
    private final WebServer server;
    private final InetUtils.HostInfo machine;
    private final Map<String, String> metadata = Collections.synchronizedMap(new TreeMap<>());
    /** The entries that the starter last put into the metadata. Guarded by the metadata. */
    private Map<String, String> configured = Map.of();

    OwnRegistration(CurrentSettings settings, WebServer server, InetUtils.HostInfo machine) {
        this.settings = settings;
        this.server = server;
        this.machine = machine;
    }

    /** Whether the port is known. An application without a web server needs {@code instance.port} for that. */
    boolean hasPort() {
        return getPort() > 0;
    }

    Instance instance() {
        RollcallProperties.Own own = own();
        String service = getServiceId();
        Port port = new Port(plainPort(), Objects.requireNonNullElse(own.plain(), !isSecure()));
        Instance instance = Instance.of(service, getInstanceId(), getHost(), address(), port)
                .withStatus(InitialStatus.of(settings.get()))
                .withVips(new Vips(or(own.virtualAddress(), service), or(own.secureVirtualAddress(), service)))
                .withLabels(new Labels(null, Labels.NONE.countryId(), own.group(), null))
                .withLease(new LeaseTerms(
                        (int) own.renewal().toSeconds(), (int) own.lease().toSeconds()))
                .withMetadata(entriesWithValues())
                .withLinks(actuator().links(own.links()));
        return isSecure() || own.securePort() != null
                ? instance.withSecurePort(new Port(securePort(), isSecure()))
                : instance;
    }

    private RollcallProperties.Own own() {
        return settings.get().instance();
    }

    private static String or(@Nullable String given, String otherwise) {
        return given == null || given.isBlank() ? otherwise : given;
    }

    private String address() {
        return or(own().ipAddress(), machine.getIpAddress());
    }

    private Actuator actuator() {
        return new Actuator(server, getHost(), getPort(), isSecure());
    }

    @Override
    public String getServiceId() {
        return or(own().application(), "application");
    }

    @Override
    public String getInstanceId() {
        return or(own().id(), getHost() + ":" + getServiceId() + ":" + getPort());
    }

    @Override
    public String getHost() {
        return own().preferIpAddress() ? address() : or(own().hostname(), machine.getHostname());
    }

    /** Returns 0 while the port is unknown. */
    @Override
    public int getPort() {
        return isSecure() ? securePort() : plainPort();
    }

    private int plainPort() {
        Integer given = own().port();
        return given != null && given > 0 ? given : server.port();
    }

    private int securePort() {
        Integer given = own().securePort();
        if (given == null) {
            return plainPort();
        }
        return given > 0 ? given : server.port();
    }

    @Override
    public boolean isSecure() {
        Boolean given = own().secure();
        return given == null ? server.hasTls() : given;
    }

    @Override
    public URI getUri() {
        return URI.create((isSecure() ? "https://" : "http://") + HostAndPort.join(getHost(), getPort()));
    }

    /**
     * Returns the same map each time. Entries that are added before the registration or a refresh reach the registry,
     * and take precedence over the properties.
     */
    @Override
    public Map<String, String> getMetadata() {
        Map<String, String> now = new TreeMap<>(actuator().metadata());
        String zone = Zone.published(settings.get());
        if (!zone.isEmpty()) {
            now.put("zone", zone);
        }
        now.putAll(own().metadata());
        synchronized (metadata) {
            if (!now.equals(configured)) {
                configured.forEach(metadata::remove);
                now.forEach(metadata::putIfAbsent);
                configured = now;
            }
        }
        return metadata;
    }

    private Map<String, String> entriesWithValues() {
        Map<String, String> copy = new TreeMap<>();
        getMetadata().forEach(copy::put);
        copy.values().removeIf(Objects::isNull);
        return copy;
    }
}
