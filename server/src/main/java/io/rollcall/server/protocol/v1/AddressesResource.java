package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.AddressesDocument;
import io.rollcall.server.api.Documents;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.AddressGuard;
import io.rollcall.server.registry.history.RegistrationSource;
import io.rollcall.server.registry.history.RegistrationSources;
import io.rollcall.server.registry.read.OwnInstances;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Reports the addresses that callers may not reach, in the namespaces that the sender may read. */
@Path(NativeApiFeature.BASE + "/addresses")
public record AddressesResource(NodeContext node) {
    private static final int MAX_OUTSIDE = 100;
    private static final int MAX_NOTABLE = 500;

    @GET
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS)
    public Response addresses(@Context Request request) {
        Identity sender = Admission.identity(request.getRequest());
        AddressGuard guard = node.registry().addresses();
        OwnInstances own = node.reader().own();
        List<Namespace> namespaces = own.namespaces().keySet().stream()
                .filter(namespace -> own.exists(namespace) && mayRead(sender, namespace))
                .toList();
        List<AddressesDocument.Listed> outside = new ArrayList<>();
        int count = 0;
        for (Namespace namespace : namespaces) {
            for (String app : guard.rules().of(namespace).isEmpty() ? List.<String>of() : own.applications(namespace)) {
                for (LiveInstance instance : own.instances(StoredName.of(namespace, app))) {
                    if (guard.violation(instance).isPresent() && count++ < MAX_OUTSIDE) {
                        outside.add(listed(instance, List.of()));
                    }
                }
            }
        }
        boolean readsAll = sender == null || sender.mayReadAll();
        List<AddressesDocument.Listed> hidden =
                newestNotable(namespace -> mayRead(sender, namespace) && !operates(sender, namespace));
        return Documents.response(new AddressesDocument(
                node.config().get(Keys.NAME),
                node.environment().wall().instant().toString(),
                readsAll ? guard.rules().toString() : null,
                readsAll ? guard.rules().unmatched(namespaces) : List.of(),
                outside,
                count,
                notable(sender),
                hidden.size()));
    }

    /**
     * Returns the newest listed instances whose address is suspicious: another address uses the same id, or the address
     * is local to another machine. Only namespaces that the sender operates are included. This is cheaper than building
     * the whole document, because it visits no other instances.
     */
    public List<AddressesDocument.Listed> notable(@Nullable Identity sender) {
        return newestNotable(namespace -> operates(sender, namespace));
    }

    private List<AddressesDocument.Listed> newestNotable(Predicate<Namespace> isWanted) {
        RegistrationSources sources = node.registry().addresses().sources();
        List<InstanceKey> keys = sources.notable();
        List<AddressesDocument.Listed> newest = new ArrayList<>();
        for (int i = keys.size() - 1; i >= 0 && newest.size() < MAX_NOTABLE; i--) {
            InstanceKey key = keys.get(i);
            LiveInstance instance =
                    isWanted.test(Namespace.of(key)) ? node.registry().registered(key) : null;
            if (instance != null) {
                newest.add(listed(instance, sources.of(key)));
            }
        }
        return newest;
    }

    private static boolean operates(@Nullable Identity sender, Namespace namespace) {
        return sender == null || sender.has(Role.OPERATE, namespace);
    }

    private static boolean mayRead(@Nullable Identity sender, Namespace namespace) {
        return sender == null || sender.mayRead(namespace);
    }

    private static AddressesDocument.Listed listed(LiveInstance shown, List<RegistrationSource> sources) {
        Instance instance = shown.encoded().instance();
        return new AddressesDocument.Listed(
                Namespace.of(shown.key()).name(),
                Namespace.shown(shown.key().app()),
                shown.key().id(),
                AddressesDocument.Source.host(instance.hostName()),
                AddressesDocument.Source.host(instance.ipAddr()),
                sources.stream().map(AddressesDocument.Source::of).toList());
    }
}
