package io.rollcall.server.system.clients;

import org.junit.jupiter.api.Tag;

@Tag("system")
class RollcallClientIT extends RollcallClientContract {}
