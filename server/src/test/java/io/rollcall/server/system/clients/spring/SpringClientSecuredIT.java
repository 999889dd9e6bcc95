package io.rollcall.server.system.clients.spring;

import io.rollcall.server.system.clients.AgainstSecuredNode;
import org.junit.jupiter.api.Tag;

@AgainstSecuredNode
@Tag("system")
class SpringClientSecuredIT extends SpringClientContract {}
