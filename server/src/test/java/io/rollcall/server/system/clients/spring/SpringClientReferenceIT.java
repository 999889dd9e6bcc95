package io.rollcall.server.system.clients.spring;

import io.rollcall.server.system.clients.AgainstEureka;
import org.junit.jupiter.api.Tag;

@AgainstEureka
@Tag("system")
class SpringClientReferenceIT extends SpringClientContract {}
