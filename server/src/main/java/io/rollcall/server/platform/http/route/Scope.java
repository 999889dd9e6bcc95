package io.rollcall.server.platform.http.route;

/** The namespace in which the sender of a request needs its role. */
public enum Scope {
    /** The namespace in the path, or {@code public} without one. */
    PATH,
    /** {@code public}, whatever the path says: the answer concerns the whole node. */
    PUBLIC,
    /** Any namespace. The answer shows no instances, or the resource checks the namespaces that it reads. */
    ANY
}
