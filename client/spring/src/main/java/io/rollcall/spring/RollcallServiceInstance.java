package io.rollcall.spring;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.internal.HostAndPort;
import java.net.URI;
import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;

/** An instance of the registry as Spring shows it. Its secure port is used if it has one. */
public record RollcallServiceInstance(Instance instance) implements ServiceInstance {
    @Override
    public String getInstanceId() {
        return instance.id();
    }

    /** The name in upper case, as with Eureka: Spring Cloud Gateway builds paths from it. */
    @Override
    public String getServiceId() {
        return instance.app();
    }

    /** An IPv6 address has brackets, because Spring's balancers put the host into URLs as it is. */
    @Override
    public String getHost() {
        return HostAndPort.host(instance.hostName());
    }

    @Override
    public int getPort() {
        return isSecure() ? instance.securePort().number() : instance.port().number();
    }

    @Override
    public boolean isSecure() {
        return instance.securePort().enabled();
    }

    /** Port 0 stands for the usual one, as in Spring's own instances. */
    @Override
    public URI getUri() {
        int usual = isSecure() ? 443 : 80;
        return URI.create(getScheme() + "://" + HostAndPort.join(getHost(), getPort() > 0 ? getPort() : usual));
    }

    /** Spring's filter for zones reads only the metadata, so Amazon's availability zone appears there. */
    @Override
    public Map<String, String> getMetadata() {
        String zone = Destination.zoneOf(instance);
        return zone.isEmpty() || zone.equals(instance.metadata().get(Destination.ZONE))
                ? instance.metadata()
                : instance.withMoreMetadata(Map.of(Destination.ZONE, zone)).metadata();
    }

    @Override
    public String getScheme() {
        return isSecure() ? "https" : "http";
    }
}
