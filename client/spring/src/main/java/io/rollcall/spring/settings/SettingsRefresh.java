package io.rollcall.spring.settings;

import io.rollcall.client.RegistryClient;
import io.rollcall.client.ServerAddress;
import io.rollcall.client.log.SafeLog;
import io.rollcall.spring.RollcallProperties;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

/** Reads the properties again after a refresh, and gives new servers to the client. The registration follows later. */
public final class SettingsRefresh {
    private static final SafeLog log = SafeLog.of(SettingsRefresh.class);

    private static final Map<String, Function<RollcallProperties, @Nullable Object>> FIXED_AT_START = Map.ofEntries(
            Map.entry("enabled", RollcallProperties::enabled),
            Map.entry("trusted-file", RollcallProperties::trustedFile),
            Map.entry("token-file", RollcallProperties::tokenFile),
            Map.entry("key-file", RollcallProperties::keyFile),
            Map.entry("certificates-file", RollcallProperties::certificatesFile),
            Map.entry("zone", Zone::ofCalls),
            Map.entry("order", RollcallProperties::order),
            Map.entry("look-up", RollcallProperties::lookUp),
            Map.entry("on-demand", RollcallProperties::onDemand),
            Map.entry("applications", RollcallProperties::applications),
            Map.entry("only-up", RollcallProperties::onlyUp),
            Map.entry("refresh-interval", RollcallProperties::refreshInterval),
            Map.entry("connect-timeout", RollcallProperties::connectTimeout),
            Map.entry("request-timeout", RollcallProperties::requestTimeout),
            Map.entry("distrust", RollcallProperties::distrust),
            Map.entry("namespace", Connection::namespace));

    private final CurrentSettings settings;
    private final RegistryClient client;
    private final RollcallProperties atStart;
    private List<ServerAddress> servers;

    /** @param atStart the properties with which the client was started */
    public SettingsRefresh(CurrentSettings settings, RegistryClient client, RollcallProperties atStart) {
        this.settings = settings;
        this.client = client;
        this.atStart = atStart;
        this.servers = Connection.settings(atStart).build().servers();
    }

    @EventListener
    @Order(0)
    synchronized void refreshed(RefreshScopeRefreshedEvent event) {
        RollcallProperties now = settings.reload();
        List<ServerAddress> wanted = Connection.settings(now)
                .namespace(Connection.namespace(atStart))
                .build()
                .servers();
        if (!wanted.equals(servers)) {
            servers = wanted;
            client.changeServers(wanted);
            log.info("the registry's servers are now {}", wanted);
        }
        FIXED_AT_START.forEach((name, value) -> {
            if (!Objects.equals(value.apply(atStart), value.apply(now))) {
                log.warn("{}.{} has changed; restart the application to apply it", SettingsReader.PREFIX, name);
            }
        });
    }
}
