package io.rollcall.raft.transport.link;

import java.io.IOException;

/** The member that was called takes no connection from this one. */
public final class RefusedGreetingException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Reception.Refusal refusal;

    RefusedGreetingException(Reception.Refusal refusal) {
        super(refusal.reason());
        this.refusal = refusal;
    }

    /** Its member may be another than the wanted one. */
    public Reception.Refusal refusal() {
        return refusal;
    }
}
