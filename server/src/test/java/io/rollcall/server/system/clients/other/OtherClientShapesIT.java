package io.rollcall.server.system.clients.other;

import org.junit.jupiter.api.Tag;

@Tag("system")
class OtherClientShapesIT extends OtherClientShapesContract {}
