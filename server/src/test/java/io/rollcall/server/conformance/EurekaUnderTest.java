package io.rollcall.server.conformance;

import java.net.URI;

/** A running server with the Eureka API: Rollcall or the reference. */
public interface EurekaUnderTest {

    /** The base URL for clients; ends with {@code /eureka/}. */
    URI base();
}
