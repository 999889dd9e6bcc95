package io.rollcall.spring;

import io.rollcall.spring.balancing.InstanceLists;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Look-ups for Spring. They read memory, also while no server answers. Only a first look-up on demand waits. */
record RollcallDiscoveryClient(InstanceLists lists, int order) implements DiscoveryClient {
    static final String DESCRIPTION = "Rollcall";

    @Override
    public String description() {
        return DESCRIPTION;
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        return lists.of(serviceId);
    }

    @Override
    public List<String> getServices() {
        return lists.services();
    }

    /** Returns at once: an application works without its registry, so that must not turn its health down. */
    @Override
    public void probe() {}

    @Override
    public int getOrder() {
        return order;
    }
}
