package io.rollcall.server.registry.watch;

import io.rollcall.client.model.internal.Standing;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.registry.format.JsonBytes;
import io.rollcall.server.registry.format.Pieces;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** The wire format of a watch. Pure functions. */
enum WatchFormat {
    EVENTS {
        @Override
        byte[] withOverview(byte[] overview, byte[] frame) {
            return Pieces.join(List.of(joined("event: registry\ndata: ", overview, "\n\n"), frame));
        }

        @Override
        Frames.Framing changes(Supplier<String> partialToken, String token) {
            return (changes, first, last) -> joined(
                    "event: changes\ndata: {" + (last ? "" : "\"complete\":false,") + "\"changes\":[",
                    changes,
                    "]}\nid: " + (last ? token : partialToken.get()) + "\n\n");
        }

        @Override
        Frames.Framing snapshot(String token) {
            return (instances, first, last) -> joined(
                    "event: snapshot\ndata: {\"complete\":" + last + ",\"instances\":[",
                    instances,
                    last ? "]}\nid: " + token + "\n\n" : "]}\n\n");
        }
    },

    DOCUMENT {
        @Override
        byte[] withOverview(byte[] overview, byte[] frame) {
            return Pieces.join(
                    List.of(joined("{\"registry\":", overview, ","), Arrays.copyOfRange(frame, 1, frame.length)));
        }

        @Override
        Frames.Framing changes(Supplier<String> partialToken, String token) {
            return document("{\"token\":\"" + token + "\",\"snapshot\":false,\"changes\":[");
        }

        @Override
        Frames.Framing snapshot(String token) {
            return document("{\"token\":\"" + token + "\",\"snapshot\":true,\"instances\":[");
        }

        private Frames.Framing document(String head) {
            return (objects, first, last) -> {
                String more = objects.length == 0 ? "" : ",";
                return joined(first ? head : more, objects, last ? "]}" : "");
            };
        }
    };

    /** Sent first, and then whenever there is nothing else to send. */
    static final byte[] BEAT = EurekaJson.utf8(": beat\n\n");

    /** The same for a long poll: JSON allows white space in front of the document. */
    static final byte[] BLANK = EurekaJson.utf8(" ");

    static final byte[] BYE = EurekaJson.utf8("event: bye\ndata: {\"why\":\"this node is stopping\"}\n\n");

    static final byte[] NO_ACCESS =
            EurekaJson.utf8("event: bye\ndata: {\"why\":\"its credentials are no longer valid\"}\n\n");

    static byte[] standing(Standing standing) {
        return EurekaJson.utf8("event: standing\ndata: {\"standing\":\"" + standing + "\"}\n\n");
    }

    static byte[] unconfirmed(List<String> applications) {
        JsonBytes names = new JsonBytes(256);
        applications.forEach(name -> names.add(names.length() == 0 ? "" : ",").add(EurekaJson.quoted(name)));
        return joined("event: unconfirmed\ndata: {\"applications\":[", names.toArray(), "]}\n\n");
    }

    static byte[] confirm(UUID receipt) {
        return EurekaJson.utf8("event: confirm\ndata: {\"receipt\":\"" + receipt + "\"}\n\n");
    }

    /** Frames a list of changes. A watcher that received only some of the frames has {@code partialToken}. */
    abstract Frames.Framing changes(Supplier<String> partialToken, String token);

    abstract Frames.Framing snapshot(String token);

    /** Adds the overview for followers to the first frame of a message. */
    abstract byte[] withOverview(byte[] overview, byte[] frame);

    byte[] noChanges(String token) {
        return changes(() -> token, token).frame(new byte[0], true, true);
    }

    private static byte[] joined(String head, byte[] body, String tail) {
        return Pieces.join(List.of(EurekaJson.utf8(head), body, EurekaJson.utf8(tail)));
    }
}
