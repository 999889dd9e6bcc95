package io.rollcall.server.registry.compose;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.logging.Words;

/**
 * A remark on how the node has mapped a Kubernetes Service.
 *
 * @param application in upper case
 * @param says the end of a sentence about the Service, without a full stop
 */
public record ServiceNote(String application, String service, String says) {
    public String sentence(Namespace remote) {
        return Words.printable("Service " + service + " of remote " + remote + " " + says + ".");
    }
}
