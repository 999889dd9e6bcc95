package io.rollcall.server.registry.format;

/** The format of an answer. The compact formats have only the fields that callers need. */
public record Rendering(Format format, boolean compact, boolean gzip) {
    public enum Format {
        JSON,
        XML;

        public String contentType() {
            return this == JSON ? "application/json" : "application/xml";
        }
    }
}
