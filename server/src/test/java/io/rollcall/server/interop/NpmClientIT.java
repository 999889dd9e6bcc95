package io.rollcall.server.interop;

import org.junit.jupiter.api.Tag;

@Tag("system")
class NpmClientIT extends NpmClientContract {}
