package io.rollcall.server.system.clients.other;

import io.rollcall.server.system.clients.AgainstEureka;
import org.junit.jupiter.api.Tag;

@AgainstEureka
@Tag("system")
class OtherClientShapesReferenceIT extends OtherClientShapesContract {}
