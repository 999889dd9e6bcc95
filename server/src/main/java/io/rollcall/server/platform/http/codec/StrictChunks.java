package io.rollcall.server.platform.http.codec;

import static java.util.HexFormat.isHexDigit;

import io.rollcall.server.platform.http.connections.ReceivedBytes;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.http.ChunkedTransferEncoding;
import org.glassfish.grizzly.http.HttpBrokenContentException;
import org.glassfish.grizzly.http.HttpCodecFilter;
import org.glassfish.grizzly.http.HttpContent;
import org.glassfish.grizzly.http.HttpHeader;
import org.glassfish.grizzly.http.HttpPacketParsing;
import org.glassfish.grizzly.http.ParsingResult;
import org.glassfish.grizzly.http.TransferEncoding;

/**
 * Parses chunked bodies strictly (RFC 9112, 7.1). Grizzly's own parser takes a missing size for the last chunk, skips
 * bytes behind a chunk, and accepts a bare line feed, so a proxy could see a different end of the body. Grizzly also
 * refuses chunk extensions and adds trailers to the headers of the request. This class discards both.
 *
 * @param maxTrailerBytes limit for all trailers of a request together
 */
record StrictChunks(ChunkedTransferEncoding lenient, int maxTrailerBytes) implements TransferEncoding {
    /** Value of {@link HttpCodecFilter.HeaderParsingState#state} after the size of a chunk has been read. */
    private static final int SIZE_READ = 3;

    /** Limit for the line with a chunk's size and extensions, in bytes. */
    private static final int LONGEST_LINE = 1_024;

    /** Limit for the digits of a chunk's size. */
    private static final int LONGEST_SIZE = 16;

    @Override
    public ParsingResult parsePacket(FilterChainContext context, HttpHeader header, Buffer buffer) {
        HttpPacketParsing parsing = (HttpPacketParsing) header;
        HttpCodecFilter.ContentParsingState content = parsing.getContentParsingState();
        if (content.chunkRemainder <= 0) {
            boolean isBehindChunk = parsing.getHeaderParsingState().state == SIZE_READ;
            int line = buffer.position() + (isBehindChunk ? lengthOfBreak(buffer) : 0);
            int end = endOfLine(buffer, line);
            if (end < 0) {
                // Grizzly keeps these bytes, and passes them again together with the next ones.
                return ParsingResult.create(null, ReceivedBytes.compact(buffer));
            }
            if (isLastChunk(buffer, line, end)) {
                return endBody(header, buffer, end + 2);
            }
            removeExtensions(buffer, line, end);
        }
        return lenient.parsePacket(context, header, buffer);
    }

    /** Whether a line has the size 0. Grizzly refuses a size that is invalid, or longer than its limit. */
    private static boolean isLastChunk(Buffer buffer, int line, int end) {
        int at = line;
        while (buffer.get(at) == '0') {
            at++;
        }
        if (at == line || isHexDigit(buffer.get(at))) {
            return false;
        }
        int next = skipBlanks(buffer, at);
        if (at - line > LONGEST_SIZE || (next < end && buffer.get(next) != ';')) {
            throw new HttpBrokenContentException("the size of the last chunk cannot be read");
        }
        return true;
    }

    /** Ends the body once the empty line after its trailers has arrived. */
    private ParsingResult endBody(HttpHeader header, Buffer buffer, int trailers) {
        int line = trailers;
        int end = endOfText(buffer, line, trailers + maxTrailerBytes);
        while (end > line) {
            line = end + 2;
            end = endOfText(buffer, line, trailers + maxTrailerBytes);
        }
        if (end < 0) {
            return ParsingResult.create(null, ReceivedBytes.compact(buffer));
        }
        buffer.position(end + 2);
        Buffer nextRequest = buffer.hasRemaining() ? buffer.split(buffer.position()) : null;
        return ParsingResult.create(HttpContent.create(header, true), nextRequest);
    }

    /** Checks the line break after a chunk, and returns how many of its two bytes have arrived. */
    private static int lengthOfBreak(Buffer buffer) {
        int here = Math.min(2, buffer.remaining());
        for (int i = 0; i < here; i++) {
            if (buffer.get(buffer.position() + i) != "\r\n".charAt(i)) {
                throw new HttpBrokenContentException("a chunk does not end where its size says");
            }
        }
        return here;
    }

    /** The position of the line break after a chunk's size and extensions; negative if it has not arrived. */
    private static int endOfLine(Buffer buffer, int line) {
        if (line < buffer.limit() && !isHexDigit(buffer.get(line))) {
            throw new HttpBrokenContentException("a chunk has no size");
        }
        return endOfText(buffer, line, line + LONGEST_LINE);
    }

    /** The position of the next line break, which must not be behind {@code limit}; negative if it has not arrived. */
    private static int endOfText(Buffer buffer, int line, int limit) {
        for (int i = line; i < buffer.limit(); i++) {
            byte b = buffer.get(i);
            if (b == '\r' && i + 1 == buffer.limit()) {
                return -1;
            }
            if (b == '\r' && buffer.get(i + 1) == '\n') {
                return i;
            }
            if ((b >= 0 && b < ' ' && b != '\t') || i >= limit) {
                throw new HttpBrokenContentException("a line between chunks is too long, or does not end in CR LF");
            }
        }
        return -1;
    }

    /** Moves the chunk's size, and the line break before it, over the extensions to the end of the line. */
    private static void removeExtensions(Buffer buffer, int line, int end) {
        int size = line;
        while (isHexDigit(buffer.get(size))) {
            size++;
        }
        if (buffer.get(skipBlanks(buffer, size)) != ';') {
            // There are no extensions. Grizzly refuses any other character.
            return;
        }
        int shift = end - size;
        for (int i = size - 1; i >= buffer.position(); i--) {
            buffer.put(i + shift, buffer.get(i));
        }
        buffer.position(buffer.position() + shift);
    }

    private static int skipBlanks(Buffer buffer, int from) {
        int at = from;
        while (buffer.get(at) == ' ' || buffer.get(at) == '\t') {
            at++;
        }
        return at;
    }

    @Override
    public boolean wantDecode(HttpHeader header) {
        return lenient.wantDecode(header);
    }

    @Override
    public boolean wantEncode(HttpHeader header) {
        return lenient.wantEncode(header);
    }

    @Override
    public void prepareSerialize(FilterChainContext context, HttpHeader header, HttpContent content) {
        lenient.prepareSerialize(context, header, content);
    }

    @Override
    public Buffer serializePacket(FilterChainContext context, HttpContent content) {
        return lenient.serializePacket(context, content);
    }
}
