package io.rollcall.server.protocol.dns;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.xbill.DNS.Header;

/**
 * Joins encoded records to a response that does not exceed a limit. It reuses its buffer, so it belongs to one thread, and
 * a response is valid until the next one begins.
 */
final class ResponseWriter {

    /** Bits of the header's second field (RFC 1035, 4.1.1). */
    static final int RESPONSE = 0x8000;

    static final int OPCODE = 0x7800;
    private static final int AUTHORITATIVE = 0x0400;
    private static final int TRUNCATED = 0x0200;

    /** A response repeats the opcode, and the bits "recursion desired" and "checking disabled". */
    private static final int REPEATED = OPCODE | 0x0100 | 0x0010;

    /** Two bytes with these bits point to a name earlier in the message, within its first 16 KiB. */
    private static final int POINTER = 0xC000;

    private static final int MAX_POINTER = 0x3FFF;

    /** Bytes of an SRV record between its owner and its target. */
    private static final int BEFORE_TARGET = 16;

    private static final int BEFORE_WEIGHT = 12;

    /** Bytes of an NS record between its owner and its name server. */
    private static final int BEFORE_SERVER = 10;

    private static final byte[] NOTHING = {};

    private final ByteBuffer out;

    /** The addresses of SRV targets, which follow all SRV records. */
    private final ByteBuffer additional;

    private final RandomGenerator random;
    private final boolean marksTruncation;
    private final List<CompletableFuture<?>> awaited = new ArrayList<>();

    private int flags;
    private int questions;
    private int answers;
    private int authorities;
    private int additionals;
    private int limit;
    private int endOfName;
    private byte[] options = NOTHING;

    ResponseWriter(Transport transport, RandomGenerator random) {
        this.out = ByteBuffer.allocate(transport.maxResponseBytes);
        this.additional = ByteBuffer.allocate(transport.maxResponseBytes);
        this.random = random;
        // Over TCP, a client has no larger transport left, and some treat the flag as an error.
        this.marksTruncation = transport == Transport.UDP;
    }

    /** Begins a response that has only a header. */
    void begin(ByteBuffer query) {
        out.clear().putShort(query.getShort(0)).position(Header.LENGTH);
        additional.clear();
        awaited.clear();
        flags = RESPONSE | (query.getShort(2) & REPEATED);
        questions = 0;
        answers = 0;
        authorities = 0;
        additionals = 0;
        options = NOTHING;
    }

    /** Repeats the question as it was asked, and sets the size of the whole response. */
    void question(byte[] name, int type, int dnsClass, int maxBytes) {
        endOfName = out.put(name).position();
        out.putShort((short) type).putShort((short) dnsClass);
        questions = 1;
        limit = maxBytes;
    }

    /** Sets the OPT record. It must be set before the answers, which leave room for it. */
    void options(byte[] record) {
        options = record;
    }

    void authoritative() {
        flags |= AUTHORITATIVE;
    }

    /** Notes a look-up whose result this response lacks. */
    void await(CompletableFuture<?> lookup) {
        awaited.add(lookup);
    }

    List<CompletableFuture<?>> awaited() {
        return awaited;
    }

    boolean hasAnswers() {
        return answers > 0;
    }

    boolean isTruncated() {
        return (flags & TRUNCATED) != 0;
    }

    /** Adds a record of the name in the question, if it fits. */
    boolean answer(byte[] record) {
        if (!fits(2 + record.length)) {
            return false;
        }
        pointer(out, Header.LENGTH).put(record);
        answers++;
        return true;
    }

    /** Adds an NS record with the address of its name server. */
    void answerServer(byte[] record, byte[] address) {
        int server = out.position() + 2 + BEFORE_SERVER;
        if (answer(record) && fits(2 + address.length)) {
            pointer(additional, server).put(address);
            additionals++;
        }
    }

    /** Adds the record of one choice, taken at random. */
    <T> void answerAny(List<T> choices, Function<T, byte[]> record) {
        answer(record.apply(choices.get(random.nextInt(choices.size()))));
    }

    /** Adds as many records as fit, in random order. */
    void answerShuffled(List<byte[]> records) {
        Object[] left = records.toArray();
        for (int count = left.length; count > 0; count--) {
            int chosen = random.nextInt(count);
            if (!answer((byte[]) left[chosen])) {
                return;
            }
            left[chosen] = left[count - 1];
        }
    }

    /**
     * Adds as many SRV records as fit, each with the address of its target. Several ports of one host repeat the address:
     * HAProxy pairs each address with one SRV record, and uses only one of a host's other ports.
     */
    void answerServices(ServiceRecords.Ring ring, InetAddress client) {
        List<Offers.Srv> records = ring.records();
        int first = ring.firstFor(client);
        // Where the common end of the targets is written; 0 until a pointer can reach it.
        int suffix = 0;
        for (int i = 0; i < records.size(); i++) {
            Offers.Srv srv = records.get((first + i) % records.size());
            byte[] record = srv.record();
            byte[] address = srv.address();
            int target = out.position() + 2 + BEFORE_TARGET;
            int label = 1 + record[BEFORE_TARGET];
            // The owner of the address: a pointer, or its first label and a pointer, or the whole name.
            int copied = target <= MAX_POINTER ? 0 : suffix > 0 ? label : record.length - BEFORE_TARGET;
            if (!fits(2 + record.length + (address == null ? 0 : copied + 2 + address.length))) {
                return;
            }
            answerService(ring, srv);
            if (address != null) {
                additional.put(record, BEFORE_TARGET, copied);
                if (copied == 0 || suffix > 0) {
                    pointer(additional, copied == 0 ? target : suffix);
                }
                additional.put(address);
                additionals++;
                if (suffix == 0 && target + label <= MAX_POINTER) {
                    suffix = target + label;
                }
            }
        }
    }

    /** Adds one SRV record, and fills in its weight, which depends on the other records of the ring. */
    void answerService(ServiceRecords.Ring ring, Offers.Srv srv) {
        int weight = out.position() + 2 + BEFORE_WEIGHT;
        if (answer(srv.record())) {
            out.putShort(weight, (short) ring.weights().scale(srv.weight()));
        }
    }

    /** Adds the SOA record that makes a response negative. The name in the question ends with the domain. */
    void negative(Domain domain) {
        if (fits(2 + domain.soa().length)) {
            pointer(out, endOfName - domain.nameBytes()).put(domain.soa());
            authorities++;
        }
    }

    private boolean fits(int bytes) {
        boolean fits = out.position() + additional.position() + options.length + bytes <= limit;
        if (!fits && marksTruncation) {
            flags |= TRUNCATED;
        }
        return fits;
    }

    private static ByteBuffer pointer(ByteBuffer buffer, int offset) {
        return buffer.putShort((short) (POINTER | offset));
    }

    /** @param code the header has its lower four bits, and the OPT record the others */
    ByteBuffer finish(int code) {
        return out.put(additional.flip())
                .put(options)
                .putShort(2, (short) (flags | (code & 0xF)))
                .putShort(4, (short) questions)
                .putShort(6, (short) answers)
                .putShort(8, (short) authorities)
                .putShort(10, (short) (additionals + (options.length > 0 ? 1 : 0)))
                .flip();
    }
}
