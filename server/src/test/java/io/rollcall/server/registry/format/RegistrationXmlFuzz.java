package io.rollcall.server.registry.format;

/** Entry point of a fuzzer for XML registrations. */
public final class RegistrationXmlFuzz {
    private RegistrationXmlFuzz() {}

    public static void fuzzerTestOneInput(byte[] document) {
        RegistrationProperties.holdForXml(document);
    }
}
