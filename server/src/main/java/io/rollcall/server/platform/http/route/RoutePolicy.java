package io.rollcall.server.platform.http.route;

import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.workers.WorkerPool;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares how requests of a route are treated. The server does not start if a resource method has none. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface RoutePolicy {
    Role role();

    Scope scope() default Scope.PATH;

    /** Whether Eureka servers send this request, too. With {@link ReplicationHeaders} it needs {@link Role#EUREKA}. */
    boolean replicated() default false;

    WorkerPool pool();

    /** Whether the answer never waits. Without a body, the request then needs no worker and is never refused. */
    boolean immediate() default false;

    /** Whether the request renews leases. Unlike other writes, it runs even if it is late and its caller has hung up. */
    boolean renewal() default false;

    /** Whether the request registers an instance. A client repeats its registration if a renewal gets 404. */
    boolean registration() default false;

    BodyLimit body() default BodyLimit.DOCUMENT;

    /** Whether the answer contains instances, so that the node must first have synchronized with the others. */
    boolean needsSync() default false;

    /**
     * Whether a route that {@link #needsSync} also works at a member that refuses lists, because it lacks its persistent
     * entries. This is for writes and for diagnosis.
     */
    boolean worksWithoutEntries() default false;

    /** Whether the route returns a Eureka list, so that {@code RefusalForm} extends its refusals. */
    boolean eurekaList() default false;

    /**
     * A header that may carry a Bearer secret, for clients that cannot send it in the usual one; empty for none. A route
     * with such a header also takes the secret from the parameter {@code token}.
     */
    String tokenHeader() default "";

    /** Answers the frequent requests of this route without its resource; {@code FastPath.class} stands for none. */
    Class<? extends FastPath> fastPath() default FastPath.class;
}
