package io.rollcall.server.system.clients;

import com.netflix.appinfo.ApplicationInfoManager;
import com.netflix.appinfo.InstanceInfo;
import com.netflix.appinfo.MyDataCenterInstanceConfig;
import com.netflix.appinfo.providers.EurekaConfigBasedInstanceInfoProvider;
import com.netflix.discovery.DefaultEurekaClientConfig;
import com.netflix.discovery.DiscoveryClient;
import com.netflix.discovery.Jersey3DiscoveryClientOptionalArgs;
import com.netflix.discovery.shared.transport.jersey3.Jersey3TransportClientFactories;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Netflix's own client with its Jersey 3 transport. Its intervals are one second instead of 30. */
public record NetflixCaller(DiscoveryClient discovery) implements AutoCloseable {
    public static NetflixCaller start(String serviceUrl, String app, String instanceId) {
        return start(serviceUrl, app, instanceId, Optional.empty());
    }

    /** @param tls has the authorities to trust; those of Java if it is empty */
    static NetflixCaller start(String serviceUrl, String app, String instanceId, Optional<SSLContext> tls) {
        MyDataCenterInstanceConfig instance = new OwnInstance(app, instanceId);
        ApplicationInfoManager self =
                new ApplicationInfoManager(instance, new EurekaConfigBasedInstanceInfoProvider(instance).get());
        self.setInstanceStatus(InstanceInfo.InstanceStatus.UP);
        Jersey3DiscoveryClientOptionalArgs options = new Jersey3DiscoveryClientOptionalArgs();
        tls.ifPresent(options::setSSLContext);
        return new NetflixCaller(new DiscoveryClient(
                self, new EverySecond(serviceUrl), Jersey3TransportClientFactories.getInstance(), options));
    }

    /** Returns the status of an instance in this client's list; {@code "absent"} if it has none. */
    public String statusOf(String app, String instanceId) {
        var application = discovery.getApplication(app);
        InstanceInfo instance = application == null ? null : application.getByInstanceId(instanceId);
        return instance == null ? "absent" : instance.getStatus().name();
    }

    /** Returns how many instances of a virtual address a caller can choose from. */
    int offers(String vipAddress) {
        return discovery.getInstancesByVipAddress(vipAddress, false).size();
    }

    @Override
    public void close() {
        discovery.shutdown();
    }

    private static final class OwnInstance extends MyDataCenterInstanceConfig {
        private final String app;
        private final String instanceId;

        OwnInstance(String app, String instanceId) {
            this.app = app;
            this.instanceId = instanceId;
        }

        @Override
        public String getAppname() {
            return app;
        }

        @Override
        public String getInstanceId() {
            return instanceId;
        }

        @Override
        public String getVirtualHostName() {
            return app;
        }

        @Override
        public int getLeaseRenewalIntervalInSeconds() {
            return 1;
        }
    }

    private static final class EverySecond extends DefaultEurekaClientConfig {
        private final String serviceUrl;

        EverySecond(String serviceUrl) {
            this.serviceUrl = serviceUrl;
        }

        @Override
        public List<String> getEurekaServerServiceUrls(String zone) {
            return List.of(serviceUrl);
        }

        @Override
        public int getRegistryFetchIntervalSeconds() {
            return 1;
        }

        @Override
        public int getInstanceInfoReplicationIntervalSeconds() {
            return 1;
        }

        @Override
        public int getInitialInstanceInfoReplicationIntervalSeconds() {
            return 0;
        }
    }
}
