package io.rollcall.server.conformance.hostile;

import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Registrations that cannot be parsed, or whose instance is invalid. */
final class BadBodies {
    private static final InstanceBody KEPT = InstanceBody.up("KEPT", "kept-1");
    private static final String GOOD = KEPT.json();
    private static final RawRequest JSON = BadRequest.post("application/json");
    private static final int MIB = 1 << 20;

    private BadBodies() {}

    static Stream<BadRequest> all() {
        BadRequests rows = new BadRequests();
        addJson(rows);
        addFields(rows);
        addXml(rows);
        addBytes(rows);
        addSizes(rows);
        addTypes(rows);
        return rows.stream();
    }

    private static void json(BadRequests rows, String name, String json) {
        rows.add(400, "JSON: " + name, RawRequest.json("POST", BadRequest.APP, json));
    }

    private static void addJson(BadRequests rows) {
        for (String json : List.of(
                "",
                " ",
                "null",
                "1",
                "[]",
                "\"x\"",
                "{}",
                "{\"instance\":null}",
                "{\"instance\":[]}",
                "{\"instance\":5}",
                "{\"instance\":{}}",
                "{",
                "{\"instance\":{\"app\":",
                "{'instance':{}}",
                "{instance:{}}",
                "<instance/>")) {
            json(rows, json, json);
        }
        json(rows, "two documents", GOOD + GOOD);
        json(rows, "text after the document", GOOD + "x");
        json(rows, "a bracket after the document", GOOD + "]");
        json(rows, "a trailing comma", GOOD.substring(0, GOOD.length() - 1) + ",}");
        json(rows, "33 levels", deep(31));
        json(rows, "33 levels of objects", "{\"instance\":{\"x\":" + "{\"x\":".repeat(31) + "1" + "}".repeat(33));
        json(rows, "100,000 levels", "{\"instance\":{\"x\":" + "[".repeat(100_000));
        json(rows, "a number of 65 digits", field("countryId", "9".repeat(65)));
        json(rows, "a name of 5,000 characters", field("n".repeat(5_000), "1"));
        json(rows, "NaN", field("countryId", "NaN"));
        json(rows, "a raw control character", field("sid", "\"a\u0001b\""));
        json(rows, "a bad escape", field("sid", "\"\\x41\""));
        for (String app : List.of("OTHER", "KEPT2")) {
            json(rows, app + " at the path of KEPT", field("app", "\"" + app + "\""));
        }
    }

    private static String deep(int levels) {
        return "{\"instance\":{\"x\":" + "[".repeat(levels) + "]".repeat(levels) + "}}";
    }

    private static String field(String name, String value) {
        return KEPT.withJson(name, value).json();
    }

    private static void addFields(BadRequests rows) {
        for (String name : List.of("hostName", "ipAddr", "app", "dataCenterInfo")) {
            json(rows, "without " + name, KEPT.without(name).json());
            json(rows, name + " null", field(name, "null"));
            json(rows, name + " blank", field(name, "\" \""));
        }
        for (String name : List.of(
                "instanceId",
                "hostName",
                "ipAddr",
                "app",
                "status",
                "overriddenStatus",
                "vipAddress",
                "sid",
                "lastDirtyTimestamp",
                "countryId")) {
            json(rows, name + " a list", field(name, "[]"));
            json(rows, name + " an object", field(name, "{}"));
        }
        json(rows, "blank id", field("instanceId", "\" \""));
        for (String name : List.of(
                "a/b",
                "/",
                ".",
                "..",
                "a\\u0000b",
                "a\\nb",
                "a\\u0085b",
                "a\\ud800",
                "\\udc00a",
                "\\uffff",
                "n".repeat(256))) {
            json(rows, "id " + name, field("instanceId", "\"" + name + "\""));
            json(rows, "application " + name, field("app", "\"" + name + "\""));
        }
        for (String name : List.of("port", "securePort")) {
            for (String port : List.of(
                    "8080",
                    "[]",
                    "\"8080\"",
                    "true",
                    "{\"$\":-1,\"@enabled\":\"true\"}",
                    "{\"$\":65536,\"@enabled\":true}",
                    "{\"$\":1.5}",
                    "{\"$\":1e999999999}",
                    "{\"$\":1e-999999999}",
                    "{\"$\":\"x\"}",
                    "{\"$\":4294967376,\"@enabled\":true}",
                    "{\"$\":[]}",
                    "{\"$\":80,\"@enabled\":{}}")) {
                json(rows, name + " " + port, field(name, port));
            }
        }
        for (String time : List.of("-1", "\"-5\"", "99999999999999999999", "1e999999999", "\"x\"", "true")) {
            json(rows, "lastDirtyTimestamp " + time, field("lastDirtyTimestamp", time));
        }
        for (String time : List.of("\"x\"", "1e999999999", "{}", "99999999999999999999")) {
            json(rows, "lastUpdatedTimestamp " + time, field("lastUpdatedTimestamp", time));
            json(rows, "durationInSecs " + time, field("leaseInfo", "{\"durationInSecs\":" + time + "}"));
            json(rows, "evictionTimestamp " + time, field("leaseInfo", "{\"evictionTimestamp\":" + time + "}"));
        }
        for (String wrong : List.of(
                "5",
                "[{\"a\":1}]",
                "\"x\"",
                "{\"a\":\"\\u0001\"}",
                "{\"a\":[\"\\ud800\"]}",
                "{\"a\\u0000\":1}",
                "{\"a\":\"\\ud800\"}",
                "{\"" + "k".repeat(256) + "\":1}")) {
            json(rows, "metadata " + wrong, field("metadata", wrong));
        }
        for (String wrong : List.of(
                "5",
                "[]",
                "{}",
                "{\"name\":\"MyOwn\"}",
                "{\"@class\":\"java.lang.Runtime\",\"name\":\"MyOwn\"}",
                "{\"@class\":\"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo\"}",
                "{\"@class\":{},\"name\":\"MyOwn\"}",
                "{\"@class\":\"com.netflix.appinfo.AmazonInfo\",\"name\":\"Amazon\",\"metadata\":[1]}")) {
            json(rows, "dataCenterInfo " + wrong, field("dataCenterInfo", wrong));
        }
        json(rows, "leaseInfo a list", field("leaseInfo", "[]"));
    }

    private static void addXml(BadRequests rows) {
        for (String xml : List.of(
                "",
                " ",
                "{}",
                "<instance/>",
                "<application/>",
                "<instance>",
                "<instance><app>a</instance>",
                KEPT.xml() + "<instance/>",
                KEPT.xml() + "x",
                "<?xml version='1.0' encoding='utf-16'?><instance/>",
                "<?xml version='1.1'?><instance>&#1;</instance>",
                KEPT.with("app", "OTHER").xml(),
                KEPT.with("instanceId", "a/b").xml(),
                KEPT.xml().replace(">kept-1<", ">a&#13;b<"))) {
            xml(rows, xml, xml);
        }
        xml(rows, "DOCTYPE", "<!DOCTYPE instance>" + KEPT.xml());
        xml(rows, "entity", "<!DOCTYPE i [<!ENTITY a \"b\">]>" + xmlWith("<sid>&a;</sid>"));
        xml(
                rows,
                "external entity",
                "<!DOCTYPE i [<!ENTITY a SYSTEM \"file:///etc/hostname\">]>" + xmlWith("<sid>&a;</sid>"));
        for (String inner : List.of(
                "<sid>&a;</sid>",
                "<sid>&#0;</sid>",
                "<sid>a\u0001</sid>",
                "<sid><b/></sid>",
                "<port>70000</port>",
                "<port>-1</port>",
                "<port>x</port>",
                "<lastDirtyTimestamp>-1</lastDirtyTimestamp>",
                "<lastDirtyTimestamp>99999999999999999999</lastDirtyTimestamp>",
                "<metadata><a><b>&#1;</b></a></metadata>",
                "<leaseInfo><durationInSecs>x</durationInSecs></leaseInfo>",
                "<?php x?>",
                "<hostName> </hostName>",
                "<a>".repeat(32) + "</a>".repeat(32),
                "<a>".repeat(100_000))) {
            xml(rows, inner, xmlWith(inner));
        }
    }

    private static String xmlWith(String more) {
        return KEPT.xml().replace("</instance>", more + "</instance>");
    }

    private static void xml(BadRequests rows, String name, String xml) {
        rows.add(400, "XML: " + name, RawRequest.xml("POST", BadRequest.APP, xml));
    }

    private static void addBytes(BadRequests rows) {
        Map<String, byte[]> broken = Map.of(
                "a byte that never occurs", new byte[] {(byte) 0xff},
                "a continuation byte without a start", new byte[] {(byte) 0x80},
                "a character cut short", new byte[] {(byte) 0xe2, (byte) 0x82},
                "an overlong slash", new byte[] {(byte) 0xc0, (byte) 0xaf},
                "an encoded surrogate", new byte[] {(byte) 0xed, (byte) 0xa0, (byte) 0x80},
                "beyond Unicode", new byte[] {(byte) 0xf4, (byte) 0x90, (byte) 0x80, (byte) 0x80});
        RawRequest xml = BadRequest.post("application/xml");
        RawRequest batch = BadRequest.batch("application/json");
        String cancel = "{\"replicationList\":[{\"action\":\"Cancel\",\"appName\":\"A\",\"id\":\"@@\"}]}";
        broken.forEach((name, bytes) -> {
            // Puts the bytes into a value, an id, an unknown field, and a field name.
            for (String json : List.of(
                    field("sid", "\"@@\""),
                    KEPT.with("instanceId", "@@").json(),
                    field("nobody", "\"@@\""),
                    field("@@", "1"))) {
                rows.add(400, "UTF-8: " + name, JSON.body(with(json, bytes)));
            }
            rows.add(400, "UTF-8 in XML: " + name, xml.body(with(xmlWith("<sid>@@</sid>"), bytes)));
            rows.add(400, "UTF-8 in a batch: " + name, batch.body(with(cancel, bytes)));
        });
        for (Charset charset : List.of(StandardCharsets.UTF_16, StandardCharsets.UTF_16LE, Charset.forName("UTF-32"))) {
            rows.add(400, "JSON in " + charset, JSON.body(GOOD.getBytes(charset)));
        }
    }

    /** Replaces each {@code @@} in the text by the bytes. */
    private static byte[] with(String text, byte[] bytes) {
        String latin = new String(bytes, StandardCharsets.ISO_8859_1);
        return text.replace("@@", latin).getBytes(StandardCharsets.ISO_8859_1);
    }

    private static void addSizes(BadRequests rows) {
        byte[] large = new byte[MIB + 1];
        Arrays.fill(large, (byte) ' ');
        for (String[] target : List.of(
                new String[] {"POST", BadRequest.APP},
                new String[] {"PUT", BadRequest.KEPT},
                new String[] {"DELETE", BadRequest.KEPT},
                new String[] {"GET", BadRequest.APP})) {
            RawRequest request = RawRequest.of(target[0], target[1]).header("Content-Type", "application/json");
            rows.add(413, target[0] + " of 1 MiB and a byte", request.body(large));
            rows.add(413, target[0] + " of 1 MiB and a byte in chunks", request.chunked(large));
            rows.add(
                    413,
                    target[0] + " with a Content-Length of 10 GB",
                    request.header("Content-Length", "10000000000"));
        }
        RawRequest gzip = JSON.header("Content-Encoding", "gzip");
        rows.add(413, "1 MiB and a byte from gzip", gzip.body(Gzip.pack(large)));
        rows.add(413, "20 MiB from gzip", gzip.body(Gzip.pack(new byte[20 * MIB])));
        byte[] whole = Gzip.pack(RawRequest.utf8(GOOD));
        rows.add(400, "gzip cut short", gzip.body(Arrays.copyOf(whole, whole.length - 9)));
        byte[] wrongSum = whole.clone();
        wrongSum[whole.length - 8]++;
        rows.add(400, "gzip with a wrong checksum", gzip.body(wrongSum));
        rows.add(400, "plain JSON declared as gzip", gzip.body(RawRequest.utf8(GOOD)));
        rows.add(400, "an empty body declared as gzip", gzip.body(new byte[0]));
        rows.add(400, "broken JSON after 40,000 empty gzip members", gzip.body(Gzip.afterEmptyMembers(40_000, "{")));
        rows.add(400, "gzip in gzip", gzip.body(Gzip.pack(whole)));
    }

    private static void addTypes(BadRequests rows) {
        byte[] body = RawRequest.utf8(GOOD);
        rows.add(415, "no content type", RawRequest.of("POST", BadRequest.APP).body(body));
        for (String type : List.of(
                "text/plain",
                "text/json",
                "application/xhtml+xml",
                "application/jsonx",
                "multipart/form-data",
                "application/x-www-form-urlencoded",
                "application/json;charset=\"UTF-7\"",
                "application/json; charset=nix")) {
            rows.add(415, type, BadRequest.post(type).body(body));
        }
        for (String type : List.of(";;;///", "json", "application/json/xml", "/")) {
            rows.add(400, type, BadRequest.post(type).body(body));
        }
        for (String encoding : List.of("deflate", "br", "gzip, gzip", "nix")) {
            RawRequest encoded = JSON.header("Content-Encoding", encoding);
            rows.add(415, "Content-Encoding: " + encoding, encoded.body(body));
        }
    }
}
