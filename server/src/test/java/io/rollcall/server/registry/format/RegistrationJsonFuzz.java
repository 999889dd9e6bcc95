package io.rollcall.server.registry.format;

/** Entry point of a fuzzer for JSON registrations. */
public final class RegistrationJsonFuzz {
    private RegistrationJsonFuzz() {}

    public static void fuzzerTestOneInput(byte[] document) {
        RegistrationProperties.holdForJson(document);
    }
}
