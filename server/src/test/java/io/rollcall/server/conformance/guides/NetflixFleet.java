package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import com.netflix.appinfo.ApplicationInfoManager;
import com.netflix.appinfo.DataCenterInfo;
import com.netflix.appinfo.InstanceInfo;
import com.netflix.appinfo.LeaseInfo;
import com.netflix.appinfo.MyDataCenterInfo;
import com.netflix.appinfo.MyDataCenterInstanceConfig;
import com.netflix.discovery.DefaultEurekaClientConfig;
import com.netflix.discovery.DiscoveryClient;
import com.netflix.discovery.Jersey3DiscoveryClientOptionalArgs;
import com.netflix.discovery.shared.transport.jersey3.Jersey3TransportClientFactories;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;

/** Instances of the application FLEET, each with a real Netflix client, which shuffles its service URLs. */
final class NetflixFleet implements AutoCloseable {
    /** If half of the URLs are wrong, all clients avoid them in only one of 4,096 runs. */
    static final int SIZE = 12;

    private static final int LEASE_SECONDS = 30;
    private static final int RENEWAL_SECONDS = 5;

    private final Map<String, DiscoveryClient> clients = new TreeMap<>();
    private int deployment;

    static FleetInstance instance(int number) {
        return FleetInstance.of("fleet-" + number, Duration.ofSeconds(LEASE_SECONDS));
    }

    /** Replaces each client. The old one does not cancel, so that its instance must stay listed. */
    void deploy(List<String> serviceUrls, Optional<SSLContext> trust) {
        stopClients();
        deployment++;
        for (int number = 0; number < SIZE; number++) {
            String id = instance(number).id();
            clients.put(id, start(id, serviceUrls, trust));
        }
    }

    private DiscoveryClient start(String id, List<String> serviceUrls, Optional<SSLContext> trust) {
        InstanceInfo self = InstanceInfo.Builder.newBuilder()
                .setAppName("FLEET")
                .setInstanceId(id)
                .setHostName("localhost")
                .setIPAddr("127.0.0.1")
                .setDataCenterInfo(new MyDataCenterInfo(DataCenterInfo.Name.MyOwn))
                .setLeaseInfo(LeaseInfo.Builder.newBuilder()
                        .setDurationInSecs(LEASE_SECONDS)
                        .setRenewalIntervalInSecs(RENEWAL_SECONDS)
                        .build())
                .add("deployment", String.valueOf(deployment))
                .build();
        Jersey3DiscoveryClientOptionalArgs options = new Jersey3DiscoveryClientOptionalArgs();
        trust.ifPresent(options::setSSLContext);
        return new DiscoveryClient(
                new ApplicationInfoManager(new MyDataCenterInstanceConfig(), self),
                new Settings(serviceUrls),
                Jersey3TransportClientFactories.getInstance(),
                options);
    }

    Set<String> ids() {
        return clients.keySet();
    }

    /** Waits until a registry has the registration of each running client, and not merely an older copy. */
    void awaitAt(ShowsInstances registry) {
        Eventually.asserted(() -> assertThat(registry.read("/eureka/apps/FLEET").findValuesAsText("deployment"))
                .as("the deployments at %s", registry)
                .hasSize(SIZE)
                .containsOnly(String.valueOf(deployment)));
    }

    @Override
    public void close() {
        stopClients();
    }

    /** Each client takes 3 s to stop, so leases would end if they stopped in turn. */
    private void stopClients() {
        clients.values().stream()
                .map(client -> CompletableFuture.runAsync(client::shutdown, task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static final class Settings extends DefaultEurekaClientConfig {
        private final List<String> serviceUrls;

        Settings(List<String> serviceUrls) {
            this.serviceUrls = serviceUrls;
        }

        @Override
        public List<String> getEurekaServerServiceUrls(String zone) {
            return serviceUrls;
        }

        @Override
        public int getEurekaServerReadTimeoutSeconds() {
            return LEASE_SECONDS;
        }

        @Override
        public boolean shouldEnforceRegistrationAtInit() {
            return true;
        }

        @Override
        public boolean shouldUnregisterOnShutdown() {
            return false;
        }

        /** That task would replace the host and the lease with the defaults. */
        @Override
        public int getInitialInstanceInfoReplicationIntervalSeconds() {
            return Integer.MAX_VALUE;
        }
    }
}
