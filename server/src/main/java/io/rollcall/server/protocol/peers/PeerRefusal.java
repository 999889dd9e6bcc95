package io.rollcall.server.protocol.peers;

import java.util.Locale;

/** The reason why a request to a peer route was refused. */
public enum PeerRefusal {
    /** The request has no valid peer credentials. */
    NO_CREDENTIALS("no credentials of a peer came with it"),
    /** The session is unknown or expired; the sender must open a new one. */
    SESSION("its session is not open here"),
    /** The hello is signed with an unknown secret. */
    SECRET("its sender does not know this cluster's secret"),
    /** The request is a replay, or its number is too old. */
    NUMBER("its number was used before, or is too old"),
    SIGNATURE("its signature does not fit what it says"),
    /** Hellos arrive faster than peers need them. */
    TOO_MANY_HELLOS("there are too many hellos");

    private final String reason;

    PeerRefusal(String reason) {
        this.reason = reason;
    }

    public String reason() {
        return reason;
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
