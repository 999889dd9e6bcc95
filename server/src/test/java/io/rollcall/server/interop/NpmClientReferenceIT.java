package io.rollcall.server.interop;

import org.junit.jupiter.api.Tag;

@AgainstEureka
@Tag("system")
class NpmClientReferenceIT extends NpmClientContract {}
