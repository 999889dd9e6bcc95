package io.rollcall.benchmarks.scale;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Finds the status, the tokens and a mark in the answer to a watch, whose bytes arrive in pieces of any size. It does not
 * decode HTTP chunks, because a node splits no line between two.
 */
final class WatchScanner {
    private static final String TOKEN_FIELD = "id: ";

    private String unfinishedLine = "";
    private boolean hasStatus;
    private String token = "";
    private String mark = "";
    private boolean hasMark = true;
    private boolean waiting = true;

    /** Waits for an event with this JSON string. A new scanner waits for any event that has a token. */
    void expect(String text) {
        mark = '"' + text + '"';
        hasMark = false;
        waiting = true;
    }

    /** The last complete token; empty before the first. */
    String token() {
        return token;
    }

    /** Returns whether these bytes complete the expected event. Fails if the status is not 200. */
    boolean scan(byte[] bytes, int length) throws IOException {
        boolean waited = waiting;
        String text = unfinishedLine + new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
        int start = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
            read(text.substring(start, end));
            start = end + 1;
        }
        unfinishedLine = text.substring(start);
        return waited && !waiting;
    }

    private void read(String line) throws IOException {
        if (!hasStatus && !line.startsWith("HTTP/1.1 200")) {
            throw new IOException("the server refused a watch: " + line.strip());
        }
        hasStatus = true;
        hasMark = hasMark || line.contains(mark);
        if (line.startsWith(TOKEN_FIELD)) {
            token = line.substring(TOKEN_FIELD.length());
            waiting = waiting && !hasMark;
        }
    }
}
