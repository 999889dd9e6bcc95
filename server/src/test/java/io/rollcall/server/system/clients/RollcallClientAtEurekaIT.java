package io.rollcall.server.system.clients;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** One test at a time: while others change the registry, a Eureka server can cache a delta that is older than its list. */
@Execution(ExecutionMode.SAME_THREAD)
@AgainstEureka
@Tag("system")
class RollcallClientAtEurekaIT extends RollcallClientContract {}
