package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.server.registry.format.JsonBytes;

/** The answer to a {@link ServiceQuery}. Immutable. */
public final class ServiceListing {
    private final byte[] fields;
    private final long digest;
    private final long refTime;

    /** @param fields a JSON object without its closing brace; not copied */
    ServiceListing(byte[] fields, long digest, long refTime) {
        this.fields = fields;
        this.digest = digest;
        this.refTime = refTime;
    }

    /** The same content with a time that is at least {@code millis}. */
    ServiceListing at(long millis) {
        return millis <= refTime ? this : new ServiceListing(fields, digest, millis);
    }

    /** Equal for equal content. */
    public long digest() {
        return digest;
    }

    /** Milliseconds since the epoch. Clients ignore a listing whose time is before that of their last one. */
    long refTime() {
        return refTime;
    }

    /** The approximate length of the document in bytes. */
    public int length() {
        return fields.length + 64;
    }

    /** Writes the document. HTTP clients poll every {@code cacheMillis}, gRPC clients six times less often. */
    public JsonBytes writeTo(JsonBytes json, int cacheMillis) {
        return json.add(fields)
                .add(",\"cacheMillis\":")
                .add((long) cacheMillis)
                .add(",\"lastRefTime\":")
                .add(refTime)
                .add('}');
    }
}
