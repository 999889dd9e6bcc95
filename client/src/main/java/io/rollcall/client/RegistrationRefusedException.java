package io.rollcall.client;

/**
 * Thrown if every reachable server rejects a registration or a change of it. The message has the servers' explanations.
 *
 * <p>The client takes a rejected change back, and renews the last accepted registration. It keeps a first registration
 * and a status, and tries them again, because servers may change.
 */
public final class RegistrationRefusedException extends RegistryException {
    private static final long serialVersionUID = 1L;

    RegistrationRefusedException(String message) {
        super(message);
    }
}
