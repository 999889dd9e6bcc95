package io.rollcall.server.system.clients.spring;

import org.junit.jupiter.api.Tag;

@Tag("system")
class SpringClientIT extends SpringClientContract {}
