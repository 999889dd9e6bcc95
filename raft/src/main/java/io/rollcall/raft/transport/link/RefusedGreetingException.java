package io.rollcall.raft.transport.link;

import java.io.IOException;

/** The member that was called takes no connection from this one. */
public final class RefusedGreetingException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String member;
    private final String reason;
    private final byte[] card;

    RefusedGreetingException(Reception.Refusal refusal) {
        super(refusal.reason());
        this.member = refusal.member();
        this.reason = refusal.reason();
        this.card = refusal.card();
    }

    /** Id of the member that answered, which may be another than the wanted one. */
    public String member() {
        return member;
    }

    public String reason() {
        return reason;
    }

    /** The card of that member. */
    public byte[] card() {
        return card.clone();
    }
}
