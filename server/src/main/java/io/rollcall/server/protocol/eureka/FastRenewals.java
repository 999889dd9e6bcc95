package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.FastPath;
import io.rollcall.server.platform.http.route.RawPath;
import io.rollcall.server.platform.http.wire.HeaderBytes;
import io.rollcall.server.registry.Registry;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.OptionalLong;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.glassfish.grizzly.http.util.DataChunk;
import org.jspecify.annotations.Nullable;

/** Parses plain renewals from the bytes of their head, and renews as {@link EurekaInstanceResource} does. */
record FastRenewals(Registry registry) implements FastPath {
    private static final byte[] STATUS = "status".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] DIRTY = "lastDirtyTimestamp".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] OVERRIDDEN = "overriddenstatus".getBytes(StandardCharsets.US_ASCII);

    /** A number with more digits may not fit into a long. */
    private static final int MOST_DIGITS = 18;

    /** Results of {@link #dirty}: the query has no lastDirtyTimestamp, or the query is not plain. */
    private static final long ABSENT = -1;

    private static final long NOT_PLAIN = -2;

    @Override
    public Reply.@Nullable Whole answer(HttpRequestPacket request, byte[] body, int mostBytes) {
        if (request.getContentLength() > 0 || !PlainHead.hasPlainHeaders(request.getHeaders(), false)) {
            return null;
        }
        InstanceKey key = PlainHead.instance(request);
        long dirty = dirty(request.getQueryStringDC());
        if (key == null || dirty == NOT_PLAIN) {
            return null;
        }
        OptionalLong stamp = dirty == ABSENT ? OptionalLong.empty() : OptionalLong.of(dirty);
        return EurekaAnswers.reply(registry.renew(key, stamp, null, HttpCallers.client(request)), EurekaAnswers.OK);
    }

    /** The lastDirtyTimestamp of a query that has only the parameters of clients, each at most once. */
    private static long dirty(DataChunk query) {
        if (query.isNull()) {
            return ABSENT;
        }
        ByteChunk bytes = HeaderBytes.bytes(query);
        if (bytes == null) {
            return NOT_PLAIN;
        }
        byte[] buffer = bytes.getBuffer();
        long dirty = ABSENT;
        boolean status = false;
        boolean overridden = false;
        int next = bytes.getStart();
        while (next <= bytes.getEnd()) {
            int start = next;
            int end = endOfParameter(buffer, start, bytes.getEnd());
            if (end < 0) {
                return NOT_PLAIN;
            }
            if (dirty == ABSENT && isNamed(buffer, start, end, DIRTY)) {
                dirty = number(buffer, start + DIRTY.length + 1, end);
            } else if (!status && isNamed(buffer, start, end, STATUS)) {
                // The value does not matter, because a client's renewal does not set the status.
                status = true;
            } else if (!overridden && isNamed(buffer, start, end, OVERRIDDEN)) {
                // The value does not matter, because the registry uses it only if a Eureka server sends it.
                overridden = true;
            } else {
                return NOT_PLAIN;
            }
            if (dirty == NOT_PLAIN) {
                return NOT_PLAIN;
            }
            next = end + 1;
        }
        return dirty;
    }

    private static int endOfParameter(byte[] buffer, int start, int end) {
        int at = start;
        while (at < end && buffer[at] != '&') {
            if (!RawPath.isPlain(buffer[at])) {
                return -1;
            }
            at++;
        }
        return at;
    }

    private static boolean isNamed(byte[] buffer, int start, int end, byte[] name) {
        return end - start > name.length
                && buffer[start + name.length] == '='
                && Arrays.equals(buffer, start, start + name.length, name, 0, name.length);
    }

    private static long number(byte[] buffer, int start, int end) {
        if (start == end || end - start > MOST_DIGITS) {
            return NOT_PLAIN;
        }
        long number = 0;
        for (int i = start; i < end; i++) {
            if (buffer[i] < '0' || buffer[i] > '9') {
                return NOT_PLAIN;
            }
            number = number * 10 + buffer[i] - '0';
        }
        return number;
    }
}
