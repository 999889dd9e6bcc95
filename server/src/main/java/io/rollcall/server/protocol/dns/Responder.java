package io.rollcall.server.protocol.dns;

import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.platform.network.Networks;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** Turns the bytes of a query into those of its response. It does no I/O, and belongs to one thread. */
record Responder(Transport transport, ServiceZone zone, Networks allowed, DnsMetrics metrics, ResponseWriter writer) {

    private static final Logger log = LoggerFactory.getLogger(Responder.class);

    /** The size of a datagram that every client accepts. */
    private static final int PLAIN_UDP_BYTES = 512;

    /** Takes over a query whose response would be better after some look-ups of host names. */
    @FunctionalInterface
    interface Postponement {
        /** Returns false if the query needs its response now. */
        boolean until(List<CompletableFuture<?>> lookups);
    }

    boolean isAllowed(InetAddress client) {
        return allowed.contains(client);
    }

    /** Responds with the addresses that are known now. */
    @Nullable
    ByteBuffer respond(ByteBuffer query, InetAddress client) {
        return respond(query, client, lookups -> false);
    }

    /**
     * Returns the response, which is valid until the next call; null if the message gets none, or is postponed.
     *
     * @param query from position 0 to its limit
     */
    @Nullable
    ByteBuffer respond(ByteBuffer query, InetAddress client, Postponement later) {
        // Two servers that answered each other's responses would never stop.
        if (query.limit() < Header.LENGTH || (query.getShort(2) & ResponseWriter.RESPONSE) != 0) {
            metrics.ignored(transport);
            return null;
        }
        boolean isAllowed = isAllowed(client);
        writer.begin(query);
        ResponseCode code;
        try {
            code = answer(query, client, isAllowed);
        } catch (RuntimeException fault) {
            log.error("a DNS query failed on a fault of this server; please report it", fault);
            writer.begin(query);
            code = ResponseCode.FAULT;
        }
        if (!writer.awaited().isEmpty() && later.until(writer.awaited())) {
            return null;
        }
        ByteBuffer response = writer.finish(code.number);
        // The sender's address may be forged, so others never get more bytes than they sent.
        if (!isAllowed && response.limit() > query.limit()) {
            writer.begin(query);
            response = writer.finish(code.number);
        }
        metrics.answered(transport, code, writer.isTruncated());
        return response;
    }

    private ResponseCode answer(ByteBuffer query, InetAddress client, boolean isAllowed) {
        Message message = parse(query);
        if ((query.getShort(2) & ResponseWriter.OPCODE) != 0) {
            if (message != null && message.getOPT() != null) {
                writer.options(ResponseCode.NOT_A_QUERY.options(message.getOPT()));
            }
            return isAllowed ? ResponseCode.NOT_A_QUERY : ResponseCode.REFUSED;
        }
        Record question = message == null ? null : message.getQuestion();
        if (message == null || question == null) {
            return isAllowed ? ResponseCode.MALFORMED : ResponseCode.REFUSED;
        }
        OPTRecord edns = message.getOPT();
        byte[] name = question.getName().toWire();
        writer.question(name, question.getType(), question.getDClass(), maxBytes(edns));
        if (edns != null) {
            writer.options(ResponseCode.OK.options(edns));
        }
        ResponseCode code;
        if (isAllowed && edns != null && edns.getVersion() != 0) {
            code = ResponseCode.UNKNOWN_EDNS;
        } else if (isAllowed && isServed(question)) {
            code = fromZone(question, name, client);
        } else {
            code = ResponseCode.REFUSED;
        }
        // Only codes without records have a longer OPT record.
        if (edns != null) {
            writer.options(code.options(edns));
        }
        return code;
    }

    private ResponseCode fromZone(Record question, byte[] name, InetAddress client) {
        try {
            return zone.domain().contains(question.getName())
                    ? zone.answer(name, question.getType(), client, writer)
                    : zone.answerTarget(question.getName(), question.getType(), writer);
        } catch (NoRoomException refused) {
            return ResponseCode.NO_ROOM;
        }
    }

    /** Returns null unless the message has one question, and at most one record in each of the last two sections. */
    private static @Nullable Message parse(ByteBuffer query) {
        // The parser reserves memory for as many records as the header announces.
        if (query.getShort(4) != 1 || query.getShort(6) != 0 || query.getChar(8) > 1 || query.getChar(10) > 1) {
            return null;
        }
        try {
            return new Message(query.duplicate());
        } catch (IOException | RuntimeException broken) {
            return null;
        }
    }

    private static boolean isServed(Record question) {
        return (question.getDClass() == DClass.IN || question.getDClass() == DClass.ANY)
                && question.getType() != Type.AXFR
                && question.getType() != Type.IXFR;
    }

    private int maxBytes(@Nullable OPTRecord edns) {
        if (transport == Transport.TCP) {
            return transport.maxResponseBytes;
        }
        int offered = edns == null ? 0 : edns.getPayloadSize();
        return Math.max(PLAIN_UDP_BYTES, Math.min(offered, transport.maxResponseBytes));
    }
}
