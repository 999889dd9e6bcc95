package io.rollcall.server.system.clients;

import org.junit.jupiter.api.Tag;

@AgainstEureka
@Tag("system")
class RollcallClientAtEurekaIT extends RollcallClientContract {}
