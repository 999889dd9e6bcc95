package io.rollcall.server.platform.tls;

import java.security.Provider;
import java.util.List;
import org.conscrypt.Conscrypt;

/**
 * A security provider with only Conscrypt's ECDSA and RSA signatures. Java passes a key that Conscrypt refuses to the
 * next provider. Conscrypt's own TLS stays unused, because it keeps 55 KB of native memory for each connection.
 */
final class NativeSignatures extends Provider {
    static final String NAME = "RollcallSignatures";

    private static final long serialVersionUID = 1;

    /** @throws UnsatisfiedLinkError if the library cannot be loaded */
    NativeSignatures() {
        super(NAME, "1", "Signatures of Conscrypt");
        Provider conscrypt = Conscrypt.newProvider();
        for (String digest : List.of("SHA256", "SHA384", "SHA512")) {
            for (String scheme : List.of("ECDSA", "RSA")) {
                String service = "Signature." + digest + "with" + scheme;
                put(service, conscrypt.getProperty(service));
            }
        }
    }
}
