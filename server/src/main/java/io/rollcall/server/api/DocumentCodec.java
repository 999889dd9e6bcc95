package io.rollcall.server.api;

import io.rollcall.server.cluster.TextCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encodes a record as JSON for questions and answers between peers, and decodes it. The JSON mapper is loaded at the
 * first use.
 */
public record DocumentCodec<T extends Record>(Class<T> type) implements TextCodec<T> {
    private static final Logger log = LoggerFactory.getLogger(DocumentCodec.class);

    @Override
    public String encode(T document) {
        return Documents.tree(document).toString();
    }

    @Override
    public Optional<T> decode(String text) {
        try {
            return Optional.of(Documents.read(Documents.parse(text.getBytes(StandardCharsets.UTF_8)), type));
        } catch (IOException unknown) {
            log.debug("a peer sent a {} of another release", type.getSimpleName(), unknown);
            return Optional.empty();
        }
    }
}
