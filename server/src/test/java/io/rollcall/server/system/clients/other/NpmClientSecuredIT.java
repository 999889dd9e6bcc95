package io.rollcall.server.system.clients.other;

import io.rollcall.server.system.clients.AgainstSecuredNode;
import io.rollcall.testkit.LongRun;
import org.junit.jupiter.api.Tag;

@AgainstSecuredNode
@Tag("system")
@LongRun
class NpmClientSecuredIT extends NpmClientContract {}
