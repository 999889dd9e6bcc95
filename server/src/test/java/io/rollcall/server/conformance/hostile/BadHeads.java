package io.rollcall.server.conformance.hostile;

import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Invalid request lines and headers, including those of request smuggling. */
final class BadHeads {
    private static final byte[] BODY =
            RawRequest.utf8(InstanceBody.up("KEPT", "smuggled").json());
    private static final byte[] SECOND = BadRequest.register("second").bytes();

    private static final RawRequest JSON = BadRequest.post("application/json");
    private static final RawRequest CHUNKED = JSON.header("Transfer-Encoding", "chunked");

    private BadHeads() {}

    static Stream<BadRequest> all() {
        BadRequests rows = new BadRequests();
        addHosts(rows);
        addVersions(rows);
        addTooMuch(rows);
        addBadHeaders(rows);
        addTwoLengths(rows);
        addBadChunks(rows);
        return rows.stream();
    }

    private static void addHosts(BadRequests rows) {
        for (String host : List.of(
                "a b",
                "a:x",
                "a:99999",
                "a:-1",
                "a:123456",
                "[::1",
                "[]",
                "[::1]x",
                "<b>",
                "a/b",
                "a@b",
                "a\\b",
                "a,b c",
                "\u00e4")) {
            rows.add(400, "Host: " + host, get().header("Host", host));
        }
        rows.add(400, "no Host", get());
        rows.add(400, "two Hosts", get().header("Host", "a").header("Host", "b"));
        for (String target : List.of("http:///eureka/apps", "http://a:b:c/eureka/apps", "http://u@h/eureka/apps")) {
            rows.add(400, target, RawRequest.of("GET", target));
        }
        rows.add(400, "absolute with a bad path", RawRequest.of("PUT", "http://localhost/eureka/apps/KEPT/a%2fb"));
    }

    private static RawRequest get() {
        return RawRequest.line("GET " + BadRequest.APP + " HTTP/1.1");
    }

    private static void addVersions(BadRequests rows) {
        for (String version : List.of(" HTTP/2.0", " HTTP/9.9", " HTTP/1.11", " JUNK", "", " a HTTP/1.1")) {
            rows.add(
                    505,
                    "version" + version,
                    RawRequest.line("GET /eureka/apps" + version).header("Host", "a"));
        }
        rows.add(505, "HTTP/2 without an upgrade", RawRequest.line("PRI * HTTP/2.0"));
    }

    private static void addTooMuch(BadRequests rows) {
        RawRequest plain = RawRequest.of("GET", BadRequest.APP);
        rows.add(431, "a header of 9,000 bytes", plain.header("X", "a".repeat(9_000)));
        rows.add(431, "101 headers", plain.raw("X-Y: z\r\n".repeat(100)));
        rows.add(414, "a path of 9,000 bytes", RawRequest.of("GET", BadRequest.APP + "a".repeat(9_000)));
    }

    private static void addBadHeaders(BadRequests rows) {
        RawRequest plain = RawRequest.of("GET", BadRequest.APP);
        rows.addSmuggling("a header without a colon", plain.raw("nothing\r\n").framed(SECOND));
        rows.addSmuggling("a header without a name", plain.raw(": x\r\n"));
        rows.addSmuggling("a header with a space in its name", plain.raw("X Y: z\r\n"));
        rows.addSmuggling("a space before the colon", plain.raw("Content-Length : 5\r\n"));
        rows.addSmuggling(
                "a continuation line before the first header",
                RawRequest.line("GET / HTTP/1.1").raw(" a: b\r\n"));
        for (char c : new char[] {0, 1, 0x0b, '\r', 0x1b, 0x7f}) {
            rows.addSmuggling("a value with U+" + (int) c, plain.header("X", "a" + c + "b"));
        }
        RawRequest instance = RawRequest.of("GET", BadRequest.KEPT);
        for (String accept : List.of(";;;,,///", "image/*;q=x", "application/json;q")) {
            rows.add(400, "Accept: " + accept, instance.header("Accept", accept));
        }
        for (String accept : List.of("text/html", "image/png", "nothing/at-all;q=0.1")) {
            rows.add(406, "Accept: " + accept, plain.header("Accept", accept));
        }
    }

    /** A request that a proxy could read as two requests, because it computes another length. */
    private static void addTwo(BadRequests rows, String name, RawRequest request) {
        rows.addSmuggling(name, request.framed(concat(BODY, SECOND)));
    }

    private static void addTwoLengths(BadRequests rows) {
        String length = Integer.toString(BODY.length);
        RawRequest renewal = RawRequest.of("PUT", BadRequest.KEPT);
        RawRequest sized = JSON.header("Content-Length", length);
        addTwo(rows, "Content-Length and Transfer-Encoding", sized.header("Transfer-Encoding", "chunked"));
        byte[] hidden = concat(chunk("5", "\r\n", "\r\n0\r\n\r\n"), SECOND);
        RawRequest both = CHUNKED.header("Content-Length", "5");
        rows.addSmuggling("Transfer-Encoding and Content-Length", both.framed(hidden));
        addTwo(rows, "two equal Content-Lengths", sized.header("Content-Length", length));
        addTwo(rows, "two Content-Lengths", sized.header("Content-Length", "3"));
        for (String odd : List.of(
                length + ", " + length,
                length + ",3",
                "-5",
                "+5",
                "0x5",
                "5 5",
                "",
                "x",
                "99999999999999999999",
                "-99999999999999999999")) {
            addTwo(rows, "Content-Length: " + odd, JSON.header("Content-Length", odd));
        }
        for (String odd : List.of(
                "identity",
                "xchunked",
                "gzip, chunked",
                "chunked, identity",
                "chunked;a=b",
                "\"chunked\"",
                "\u000bchunked")) {
            addTwo(rows, "Transfer-Encoding: " + odd, JSON.header("Transfer-Encoding", odd));
            addTwo(rows, "a renewal with Transfer-Encoding: " + odd, renewal.header("Transfer-Encoding", odd));
        }
        addTwo(rows, "Transfer-Encoding twice", CHUNKED.header("Transfer-Encoding", "identity"));
        addTwo(rows, "a space before the colon of Transfer-Encoding", sized.raw("Transfer-Encoding : chunked\r\n"));
        rows.addSmuggling(
                "Transfer-Encoding in HTTP/1.0",
                RawRequest.line("POST " + BadRequest.APP + " HTTP/1.0")
                        .header("Content-Type", "application/json")
                        .header("Transfer-Encoding", "chunked")
                        .framed(concat(chunk(Integer.toHexString(BODY.length), "\r\n", "\r\n0\r\n\r\n"), SECOND)));
    }

    private static void addBadChunks(BadRequests rows) {
        String size = Integer.toHexString(BODY.length);
        String end = "\r\n0\r\n\r\n";
        for (String odd : List.of(
                "",
                " ",
                "xyz",
                "-5",
                "+5",
                "0x" + size,
                " " + size,
                "fffffffffffffffff",
                "10000000000000005",
                "7fffffffffffffff",
                ";a=b",
                size + " 1",
                size + ";a=\u0001",
                size + ";a=\rb",
                size + ";a=" + "b".repeat(1_100),
                "0".repeat(300))) {
            addChunks(rows, "chunk size '" + odd + "'", chunk(odd, "\r\n", end));
        }
        addChunks(rows, "a chunk longer than its size", chunk("5", "\r\n", end));
        addChunks(rows, "a chunk without its line break", chunk(size, "\r\n", "0\r\n\r\n"));
        addChunks(rows, "a chunk with text before its line break", chunk(size, "\r\n", "x" + end));
        addChunks(rows, "a chunk whose line break is a line feed", chunk(size, "\r\n", "\n0\r\n\r\n"));
        addChunks(rows, "a chunk with two CRs in its line break", chunk(size, "\r\n", "\r" + end));
        addChunks(rows, "a size with two CRs in its line break", chunk(size, "\r\r\n", end));
        addChunks(rows, "a size that ends in a line feed", chunk(size, "\n", end));
        addChunks(rows, "a last chunk that ends in a line feed", chunk(size, "\r\n", "\r\n0\n\n"));
        addChunks(rows, "a last chunk with text behind its size", chunk(size, "\r\n", "\r\n0 x\r\n\r\n"));
        addChunks(rows, "a trailer that ends in a line feed", chunk(size, "\r\n", "\r\n0\r\nX: a\n\r\n"));
        addChunks(rows, "trailers that end in a line feed", chunk(size, "\r\n", "\r\n0\r\nX: a\r\n\n"));
        rows.addSmuggling(
                "a trailer of 20,000 bytes",
                CHUNKED.framed(chunk(size, "\r\n", "\r\n0\r\nX: " + "a".repeat(20_000) + "\r\n\r\n")));
    }

    private static void addChunks(BadRequests rows, String name, byte[] bytes) {
        rows.addSmuggling(name, CHUNKED.framed(concat(bytes, SECOND)));
    }

    private static byte[] chunk(String size, String lineBreak, String end) {
        return concat(concat(RawRequest.utf8(size + lineBreak), BODY), RawRequest.utf8(end));
    }

    private static byte[] concat(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
