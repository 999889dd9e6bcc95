package io.rollcall.server.interop;

import org.junit.jupiter.api.Tag;

@AgainstSecuredNode
@Tag("system")
class PythonClientSecuredIT extends PythonClientContract {}
