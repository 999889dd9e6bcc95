package io.rollcall.server.system.clients;

import org.junit.jupiter.api.Tag;

@AgainstSecuredNode
@Tag("system")
class RollcallClientSecuredIT extends RollcallClientContract {}
