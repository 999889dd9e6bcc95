package io.rollcall.server.interop;

import org.junit.jupiter.api.Tag;

@Tag("system")
class OtherClientShapesIT extends OtherClientShapesContract {}
