package io.rollcall.server.registry.format;

/** The format of an answer. The compact formats have only the fields that callers need. */
public record Rendering(Format format, boolean compact, boolean gzip) {
    public enum Format {
        JSON("application/json"),
        XML("application/xml");

        private final String contentType;

        Format(String contentType) {
            this.contentType = contentType;
        }

        public String contentType() {
            return contentType;
        }
    }
}
