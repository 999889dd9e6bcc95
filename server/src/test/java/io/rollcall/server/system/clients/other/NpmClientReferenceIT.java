package io.rollcall.server.system.clients.other;

import io.rollcall.server.system.clients.AgainstEureka;
import io.rollcall.testkit.LongRun;
import org.junit.jupiter.api.Tag;

@AgainstEureka
@Tag("system")
@LongRun
class NpmClientReferenceIT extends NpmClientContract {}
