/*
 * The Java client of Rollcall. The module has the name that Java derives from the jar's name. It is open, so that
 * frameworks can read its records by reflection.
 */
open module rollcall.client {
    requires transitive com.fasterxml.jackson.core;
    requires transitive java.net.http;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.rollcall.client;
    exports io.rollcall.client.log;
    exports io.rollcall.client.loop;
    exports io.rollcall.client.model;
    exports io.rollcall.client.settings;
    exports io.rollcall.client.tls;
    exports io.rollcall.client.wire;
}
