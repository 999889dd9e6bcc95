package io.rollcall.server.registry.read;

import io.rollcall.client.wire.Namespace;
import java.util.List;

/** The part of the registry that a client requests. */
public sealed interface Query {
    Namespace namespace();

    record All(Namespace namespace) implements Query {}

    record Delta(Namespace namespace) implements Query {}

    /** The full list of the namespace's own instances, also those that a fallback hides. None is skipped. */
    record Own(Namespace namespace) implements Query {}

    /**
     * The full list or the delta, together with the instances of remotes.
     *
     * @param regions sorted
     */
    record WithRegions(Query list, List<Namespace> regions) implements Query {
        @Override
        public Namespace namespace() {
            return list.namespace();
        }
    }

    /** One application, by its stored name. */
    record OneApplication(String name) implements Query {
        @Override
        public Namespace namespace() {
            return Namespace.ofStored(name);
        }
    }

    /** The instances with a virtual address. */
    record VirtualAddress(Namespace namespace, String vip, boolean secure) implements Query {}

    Query ALL = new All(Namespace.PUBLIC);
    Query DELTA = new Delta(Namespace.PUBLIC);
}
