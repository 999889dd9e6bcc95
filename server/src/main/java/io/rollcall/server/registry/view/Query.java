package io.rollcall.server.registry.view;

/** The part of the registry that a client requests. */
public sealed interface Query {
    record All() implements Query {}

    record Delta() implements Query {}

    /** One application, by its upper-case name. */
    record OneApplication(String name) implements Query {}

    /** The instances with a virtual address. */
    record VirtualAddress(String vip, boolean secure) implements Query {}

    Query ALL = new All();
    Query DELTA = new Delta();
}
