package io.rollcall.server.cluster;

import java.util.Optional;

/**
 * A type of request to the other nodes. Most only ask about their state. On the wire, a question
 * consists of its name, a space and its parameters. Nodes of the last release use the same format, so the name and the
 * codecs must stay compatible.
 */
public record PeerQuestion<Q, A>(String name, TextCodec<Q> parameters, TextCodec<A> answer) {
    /** A special name for the one question that is sent as a bare JSON object. Its opening brace serves as its name. */
    public static final String JSON_OBJECT = "{";

    /** The parameters of a question whose text is only its name. Those that a later release adds are ignored. */
    public enum None {
        NONE
    }

    public static <A> PeerQuestion<None, A> withoutParameters(String name, TextCodec<A> answer) {
        return new PeerQuestion<>(name, TextCodec.of(none -> "", text -> Optional.of(None.NONE)), answer);
    }

    static String nameIn(String text) {
        return text.startsWith(JSON_OBJECT) ? JSON_OBJECT : text.split(" ", 2)[0];
    }

    String encode(Q asked) {
        return asked instanceof None ? name : prefix() + parameters.encode(asked);
    }

    /** Decodes the parameters from a text that begins with this question's name. */
    Optional<Q> decode(String text) {
        return parameters.decode(text.equals(name) ? "" : text.substring(prefix().length()));
    }

    private String prefix() {
        return name.equals(JSON_OBJECT) ? "" : name + " ";
    }
}
