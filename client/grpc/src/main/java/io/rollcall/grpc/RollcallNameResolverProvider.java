package io.rollcall.grpc;

import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.rollcall.client.RegistryClient;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a target such as {@code rollcall:///orders} to the instances of that application that are UP. Thread-safe.
 *
 * <pre>{@code
 * NameResolverRegistry.getDefaultRegistry().register(new RollcallNameResolverProvider(client));
 * ManagedChannel orders = Grpc.newChannelBuilder("rollcall:///orders", InsecureChannelCredentials.create())
 *         .defaultLoadBalancingPolicy("rollcall")
 *         .build();
 * }</pre>
 *
 * <p>The policy {@code rollcall} follows zones and weights, while gRPC's own policies ignore both. The resolver supplies
 * no service config, because that would replace the channel's own, with its retry policy.
 */
public final class RollcallNameResolverProvider extends NameResolverProvider {
    static final String NAME = "rollcall";

    private final RegistryClient client;

    /** @param client supplies the instances and the preferred zone; channels do not close it */
    public RollcallNameResolverProvider(RegistryClient client) {
        this.client = client;
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        if (!NAME.equals(target.getScheme())) {
            return null;
        }
        String application = target.isOpaque() ? "" : target.getPath().replaceFirst("^/", "");
        if (application.isBlank() || !target.getSchemeSpecificPart().equals("///" + application)) {
            throw new IllegalArgumentException("the target " + target + " must have the form rollcall:///APPLICATION");
        }
        return new ApplicationResolver(client, application, args);
    }

    @Override
    public String getDefaultScheme() {
        return NAME;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /** Below the 5 of DNS, which therefore still resolves targets without a scheme. */
    @Override
    protected int priority() {
        return 4;
    }
}
