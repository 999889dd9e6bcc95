package io.rollcall.server.system.clients;

import io.rollcall.testkit.LongRun;
import org.junit.jupiter.api.Tag;

@AgainstSecuredNode
@Tag("system")
@LongRun
class NetflixClientSecuredIT extends NetflixClientContract {}
