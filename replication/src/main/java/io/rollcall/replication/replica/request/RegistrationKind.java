package io.rollcall.replication.replica.request;

/** What a registration says about the status and the process of its instance. */
public enum RegistrationKind {
    /** Cannot move a listed ephemeral instance between UP and OUT_OF_SERVICE. */
    EUREKA,

    /** Sets the status that the instance reports, as do all further kinds. */
    FULL,

    /** Its client sends no renewals and registers at each reconnection, so also after each restart of its node. */
    CONNECTION,

    /** Changes the present registration on behalf of its client, so it never comes from a new process. */
    AMENDMENT;

    public boolean setsStatus() {
        return this != EUREKA;
    }
}
