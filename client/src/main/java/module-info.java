/*
 * The Java client of Rollcall. The module has the name that Java derives from the jar's name. It is open, so that
 * frameworks can read its records by reflection.
 */
@SuppressWarnings("module")
open module rollcall.client {
    requires transitive com.fasterxml.jackson.core;
    requires transitive java.net.http;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.rollcall.client;
    exports io.rollcall.client.model;

    // Only for Rollcall's other libraries. They are automatic modules, which the compiler does not know here.
    exports io.rollcall.client.internal.balancing to
            rollcall.spring.boot.starter;
    exports io.rollcall.client.internal.directory to
            rollcall.grpc;
    exports io.rollcall.client.log to
            rollcall.spring.boot.starter;
    exports io.rollcall.client.loop to
            rollcall.spring.boot.starter;
    exports io.rollcall.client.model.internal to
            rollcall.grpc,
            rollcall.spring.boot.starter;
}
