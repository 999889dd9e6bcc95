package io.rollcall.server.protocol.consul;

import io.rollcall.client.wire.Namespace;
import java.util.List;

/** What a request reads. Equal queries have the same answer. */
sealed interface CatalogQuery {

    Namespace namespace();

    /** The names of all applications, with their tags. */
    record Names(Namespace namespace) implements CatalogQuery {}

    /** One check for each instance. */
    record Checks(Namespace namespace) implements CatalogQuery {}

    /**
     * The instances of one application that have all the tags.
     *
     * @param application in upper case
     */
    record Instances(Namespace namespace, String application, List<String> tags, boolean onlyPassing)
            implements CatalogQuery {}

    /** The approximate heap. Clients choose the length of names and tags. */
    default int bytes() {
        int bytes = 300;
        if (this instanceof Instances instances) {
            bytes += 2 * instances.application.length()
                    + instances.tags.stream()
                            .mapToInt(tag -> 64 + 2 * tag.length())
                            .sum();
        }
        return bytes;
    }
}
