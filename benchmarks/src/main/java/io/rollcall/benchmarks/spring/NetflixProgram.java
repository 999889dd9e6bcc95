package io.rollcall.benchmarks.spring;

import com.netflix.appinfo.ApplicationInfoManager;
import com.netflix.appinfo.DataCenterInfo;
import com.netflix.appinfo.InstanceInfo;
import com.netflix.appinfo.MyDataCenterInfo;
import com.netflix.discovery.DiscoveryClient;
import com.netflix.discovery.shared.transport.jersey3.Jersey3TransportClientFactories;
import java.util.Map;
import org.springframework.cloud.netflix.eureka.EurekaClientConfigBean;

/**
 * A program that measures Netflix's client with its Jersey 3 transport and Spring Cloud's default settings. It starts no
 * Spring context, and does not register.
 */
public final class NetflixProgram {
    private NetflixProgram() {}

    /** Takes the URL of the server, and the comma-separated applications to look up. */
    public static void main(String[] arguments) {
        ClientProbe.measure(arguments[1].split(",", -1), () -> {
            var settings = new EurekaClientConfigBean();
            settings.setServiceUrl(Map.of(EurekaClientConfigBean.DEFAULT_ZONE, arguments[0]));
            settings.setRegisterWithEureka(false);
            InstanceInfo self = InstanceInfo.Builder.newBuilder()
                    .setAppName("caller")
                    .setDataCenterInfo(new MyDataCenterInfo(DataCenterInfo.Name.MyOwn))
                    .build();
            var client = new DiscoveryClient(
                    new ApplicationInfoManager(null, self), settings, Jersey3TransportClientFactories.getInstance());
            return name -> client.getInstancesByVipAddress(name, false).size();
        });
    }
}
