package io.rollcall.replication.replica.request;

/** What a registration says about the status and the process of its instance. */
public enum RegistrationKind {
    /** A registration of this kind cannot switch a listed ephemeral instance between UP and OUT_OF_SERVICE. */
    EUREKA,

    /** Sets the status that the instance reports, as do all further kinds. */
    FULL,

    /** Its client sends no renewals and registers at each reconnection, so also after each restart of its node. */
    CONNECTION,

    /** Edits the current registration. It counts neither as a new process nor as the return of an expired one. */
    AMENDMENT;

    public boolean setsStatus() {
        return this != EUREKA;
    }
}
