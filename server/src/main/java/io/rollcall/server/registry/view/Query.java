package io.rollcall.server.registry.view;

import io.rollcall.client.wire.Namespace;

/** The part of the registry that a client requests. */
public sealed interface Query {
    Namespace namespace();

    record All(Namespace namespace) implements Query {}

    record Delta(Namespace namespace) implements Query {}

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
