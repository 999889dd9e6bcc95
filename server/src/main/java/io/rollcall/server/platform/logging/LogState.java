package io.rollcall.server.platform.logging;

/**
 * The state of a node's standard output and standard error. It is a document of the HTTP API.
 *
 * @param blocked whether a write has been waiting for seconds
 * @param droppedLines since the start
 */
public record LogState(boolean blocked, long droppedLines) {
    static final LogState WORKING = new LogState(false, 0);

    LogState plus(LogState other) {
        return new LogState(blocked || other.blocked, droppedLines + other.droppedLines);
    }
}
