package io.rollcall.server.system.clients.other;

import io.rollcall.server.system.clients.AgainstSecuredNode;
import org.junit.jupiter.api.Tag;

@AgainstSecuredNode
@Tag("system")
class PythonClientSecuredIT extends PythonClientContract {}
