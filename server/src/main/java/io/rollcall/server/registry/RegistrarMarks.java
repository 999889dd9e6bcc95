package io.rollcall.server.registry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.checks.CheckSpec;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The metadata that says who has stored a persistent entry. Rights and the permitted targets depend on it. */
public final class RegistrarMarks {
    private static final Set<String> NAMES = Set.of(CheckSpec.REGISTERED_FROM, CheckSpec.REGISTERED_BY);

    private RegistrarMarks() {}

    /** Returns the persistent form of an instance, with this caller as its registrar. */
    static Instance of(Caller caller, Instance instance) {
        Map<String, String> marks = new LinkedHashMap<>();
        InetAddress address = caller.address();
        Identity identity = caller.identity();
        if (address != null) {
            marks.put(CheckSpec.REGISTERED_FROM, address.getHostAddress());
            if (identity != null && identity.has(Role.OPERATE, Namespace.of(instance.key()))) {
                marks.put(
                        CheckSpec.REGISTERED_BY,
                        identity.operatesWholeNode() ? CheckSpec.OPERATOR : "namespace-operator");
            }
        }
        return ConsistencyRules.restored(Marks.without(instance, NAMES)).withMoreMetadata(marks);
    }

    /** Returns a backup's instance with the operator's mark of the entry that it replaces, unless it has its own. */
    public static Instance restoredOver(Instance stored, Instance saved) {
        String mark = stored.metadata().get(CheckSpec.REGISTERED_BY);
        return mark == null || saved.metadata().containsKey(CheckSpec.REGISTERED_BY)
                ? saved
                : saved.withMoreMetadata(Map.of(CheckSpec.REGISTERED_BY, mark));
    }

    /** Returns the persistent form of an instance, with the registrar and the default check of the stored one. */
    static Instance keptFrom(Instance stored, Instance instance) {
        Map<String, String> marks = new LinkedHashMap<>(stored.metadata());
        marks.keySet().retainAll(List.of(CheckSpec.REGISTERED_FROM, CheckSpec.REGISTERED_BY, CheckSpec.DEFAULT_CHECK));
        return ConsistencyRules.restored(Marks.without(instance, NAMES)).withMoreMetadata(marks);
    }
}
