package io.rollcall.server.protocol.consul;

import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.DerivedCache;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.routing.Services;
import io.rollcall.server.registry.view.ListVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntPredicate;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The answers of the catalog, each rendered once for a state of its instances. The hash of an answer is the same at all
 * nodes, and a change that leaves it equal ends no wait. Thread-safe.
 */
final class Catalog {

    /** Larger lists of instances and checks are rendered again while they are sent. */
    private static final int MAX_KEPT_BYTES = 2 << 20;

    /** A growing array and its final copy take up to this multiple of their content. */
    private static final int COPIES = 3;

    /** A smaller answer fits into one packet, so compression would save no time. */
    private static final int MIN_COMPRESSED_BYTES = 1_024;

    private static final int GZIP_BUFFER_BYTES = 8_192;

    private static final byte[] EMPTY_LIST = {'[', ']'};

    private final RegistryReader reader;
    private final Services services;
    private final CatalogJson json;
    private final DerivedCache<CatalogQuery, Document> documents;
    /** Apart from the documents, because most of those are rendered only for their hash. Its versions are documents. */
    private final DerivedCache<CatalogQuery, byte[]> compressed;

    private final Indexes indexes = new Indexes();
    private final long emptyHash;
    private final LongAdder renderings = new LongAdder();

    /**
     * @param index at this node
     * @param bytes null if the document is too large to keep
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record Document(long hash, long index, byte @Nullable [] bytes) implements ListVersion {}

    Catalog(RegistryReader reader) {
        this.reader = reader;
        this.services = new Services(reader);
        this.json = new CatalogJson(services, reader.newCache((namespace, tags) -> tags.bytes()));
        this.documents = reader.newCache(
                (query, document) -> query.bytes() + (document.bytes == null ? 0L : document.bytes.length));
        this.compressed = reader.newCache((query, bytes) -> (long) query.bytes() + bytes.length);
        Sink empty = new Sink(size -> true);
        empty.write(EMPTY_LIST, 0, EMPTY_LIST.length);
        this.emptyHash = empty.hash();
    }

    CallerList list(CatalogQuery query) {
        return reader.list(query.namespace());
    }

    /** The version of the instances in an answer; null if it is certain to be empty. */
    @Nullable
    ListVersion version(CallerList list, CatalogQuery query) {
        if (query instanceof CatalogQuery.MissingKey) {
            return null;
        }
        String application = query.application();
        return application == null ? list.version() : services.version(list, application);
    }

    /** Throws {@link NoRoomException} if the budget has no room for the names or the nodes. */
    Document document(CatalogQuery query) {
        return document(list(query), query);
    }

    Document document(CallerList list, CatalogQuery query) {
        ListVersion version = version(list, query);
        return version == null ? empty(query) : documents.get(query, version, grant -> render(list, query, grant));
    }

    private Document empty(CatalogQuery query) {
        return new Document(emptyHash, indexes.of(query, emptyHash, emptyHash), EMPTY_LIST);
    }

    private Document render(CallerList list, CatalogQuery query, Grant grant) {
        renderings.increment();
        Sink sink;
        try {
            sink = write(list, query, grant);
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
        long hash = sink.hash();
        byte[] bytes = sink.bytes();
        // A streamed answer can contain a later change. If that is undone, the hash is the same, but the index must
        // rise.
        return new Document(hash, indexes.of(query, hash, bytes == null ? hash + list.revision() : hash), bytes);
    }

    private Sink write(CallerList list, CatalogQuery query, Grant grant) throws IOException {
        Sink sink;
        if (query instanceof CatalogQuery.Names) {
            sink = Sink.within(grant);
            json.writeNames(list, sink, grant, sink::addToHash);
        } else if (query instanceof CatalogQuery.Nodes) {
            sink = Sink.within(grant);
            json.writeNodes(list, sink, grant);
        } else {
            AtomicLong left = new AtomicLong(Math.min(MAX_KEPT_BYTES, documents.capacity() / 2));
            sink = new Sink(more -> left.addAndGet(-more) >= 0 && grant.tryTake((long) COPIES * more));
            json.write(() -> list, query, sink);
        }
        return sink;
    }

    /**
     * @param knownIndex the index that the client has sent
     * @param gzip whether the client accepts a compressed answer
     */
    Reply reply(CatalogQuery query, Document document, long knownIndex, boolean gzip) {
        long index = Indexes.forClient(document.index, knownIndex);
        byte[] plain = document.bytes;
        if (query instanceof CatalogQuery.MissingKey) {
            return Reply.of(404, headers(index, false), new byte[0]);
        }
        if (plain == null) {
            return new Reply.Streamed(headers(index, gzip), out -> stream(query, gzip, out));
        }
        if (gzip && plain.length >= MIN_COMPRESSED_BYTES) {
            try {
                return Reply.of(
                        200, headers(index, true), compressed.get(query, document, grant -> gzip(plain, grant)));
            } catch (NoRoomException refused) {
                // The plain answer needs no further memory.
            }
        }
        return Reply.of(200, headers(index, false), plain);
    }

    /** Like {@link #reply}, but never renders. Returns null if no cache has the answer, or if the client has it. */
    Reply.@Nullable Whole cachedReply(CatalogQuery query, long knownIndex, boolean gzip) {
        String application = query.application();
        CallerList list = list(query);
        if (application != null && !services.isReady(list, application)) {
            return null;
        }
        ListVersion version = version(list, query);
        Document document = version == null ? empty(query) : documents.ready(query, version);
        if (document == null || document.bytes == null) {
            return null;
        }
        long index = Indexes.forClient(document.index, knownIndex);
        boolean isCompressed = gzip && document.bytes.length >= MIN_COMPRESSED_BYTES;
        byte[] body = isCompressed ? compressed.ready(query, document) : document.bytes;
        return body == null || index == knownIndex ? null : Reply.of(200, headers(index, isCompressed), body);
    }

    private static Map<String, String> headers(long index, boolean isCompressed) {
        Map<String, String> headers = new HashMap<>();
        headers.put("Content-Type", "application/json");
        headers.put("Cache-Control", "no-store");
        headers.put("X-Content-Type-Options", "nosniff");
        headers.put("X-Consul-Index", Long.toString(index));
        headers.put("X-Consul-LastContact", "0");
        headers.put("X-Consul-KnownLeader", "true");
        if (isCompressed) {
            headers.put("Content-Encoding", "gzip");
        }
        return headers;
    }

    private void stream(CatalogQuery query, boolean gzip, OutputStream out) throws IOException {
        // After a failure, the stream is not closed, because that would complete the answer.
        OutputStream body = gzip ? new GZIPOutputStream(out, GZIP_BUFFER_BYTES) : out;
        json.write(() -> list(query), query, body);
        body.close();
    }

    private static byte[] gzip(byte[] plain, Grant grant) {
        Sink packed = Sink.within(grant);
        try (OutputStream out = new GZIPOutputStream(packed, GZIP_BUFFER_BYTES)) {
            out.write(plain);
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
        return Objects.requireNonNull(packed.bytes());
    }

    long renderings() {
        return renderings.sum();
    }

    /** Hashes a document, and keeps it as long as there is room for each further part. */
    private static final class Sink extends OutputStream {
        private final CRC32 low = new CRC32();
        private final CRC32C high = new CRC32C();
        private final IntPredicate hasRoomFor;
        private @Nullable ByteArrayOutputStream kept = new ByteArrayOutputStream();

        Sink(IntPredicate hasRoomFor) {
            this.hasRoomFor = hasRoomFor;
        }

        /** Keeps the whole document, or throws {@link NoRoomException}. */
        static Sink within(Grant grant) {
            return new Sink(more -> {
                grant.take((long) COPIES * more);
                return true;
            });
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            low.update(bytes, from, length);
            high.update(bytes, from, length);
            if (kept != null && hasRoomFor.test(length)) {
                kept.write(bytes, from, length);
            } else {
                kept = null;
            }
        }

        void addToHash(byte[] bytes) {
            low.update(bytes);
            high.update(bytes);
        }

        long hash() {
            return (high.getValue() << 32) | low.getValue();
        }

        byte @Nullable [] bytes() {
            return kept == null ? null : kept.toByteArray();
        }
    }
}
