package io.rollcall.server.system.clients.spring;

import io.rollcall.server.system.clients.AgainstEureka;
import io.rollcall.testkit.LongRun;
import org.junit.jupiter.api.Tag;

@AgainstEureka
@Tag("system")
@LongRun
class SpringClientReferenceIT extends SpringClientContract {}
