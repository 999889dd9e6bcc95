package io.rollcall.server.conformance.kit;

import org.junit.jupiter.api.BeforeEach;

/** What all tests of the kit work with: the target, the kit's own server as its peer, and an instance. */
abstract class KitFixture {
    RegistryUnderTest target;
    OldPeer peer;
    final Sample shop = Sample.up();

    @BeforeEach
    void connect(Kit kit) {
        target = kit.target;
        peer = kit.peer;
    }

    void registeredOnBothSides(Sample sample) {
        target.register(sample);
        peer.awaitStored(sample);
    }
}
