package io.rollcall.grpc;

import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;

/** Supplies the load balancing policy {@code rollcall}. gRPC finds this class by itself. */
public final class RollcallLoadBalancerProvider extends LoadBalancerProvider {
    /** For gRPC's service loader. */
    public RollcallLoadBalancerProvider() {}

    @Override
    public String getPolicyName() {
        return RollcallNameResolverProvider.NAME;
    }

    @Override
    public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
        return new WeightedBalancer(helper);
    }

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public int getPriority() {
        return 5;
    }
}
