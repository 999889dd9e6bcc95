package io.rollcall.server.platform.http.reply;

/**
 * The kind of a {@link Problem}. Programs read the names, so a name must never change. {@code openapi.json} explains
 * each.
 */
public enum ProblemCode {
    BAD_REQUEST(400, "Bad request"),
    CREDENTIALS_NEEDED(401, "Credentials needed"),
    UNKNOWN_CREDENTIALS(401, "Unknown credentials"),
    NOT_A_PEER(401, "Not a peer"),
    NOT_ALLOWED(403, "Not allowed"),
    ADDRESS_NOT_ALLOWED(403, "Not allowed"),
    TLS_REQUIRED(403, "TLS required"),
    FOREIGN_PAGE(403, "Foreign page"),
    UNKNOWN_EUREKA_PEER(403, "Not a known peer"),
    NO_CLUSTER(403, "No cluster"),
    NO_SUCH_PATH(404, "Not Found"),
    NO_SUCH_APPLICATION(404, "No such application"),
    NO_SUCH_INSTANCE(404, "No such instance"),
    NO_FALLBACK(404, "No fallback"),
    NO_SIGN_IN(404, "No sign-in"),
    METHOD_NOT_ALLOWED(405, "Method Not Allowed"),
    NOT_ACCEPTABLE(406, "Not acceptable"),
    BODY_TOO_SLOW(408, "Body too slow"),
    WRONG_MODE(409, "Kept in the other mode"),
    LAST_INSTANCE(409, "Last healthy instance"),
    NOT_RETIRED(409, "Not retired"),
    NO_MAINTENANCE(409, "No maintenance rule"),
    FOREIGN_RULE(409, "Rule of somebody else"),
    NO_RAFT_GROUP(409, "No group"),
    MEMBERSHIP_REFUSED(409, "The members stay as they are"),
    MEMBER_CATCHING_UP(409, "The members stay as they are"),
    PRECONDITION_FAILED(412, "Precondition failed"),
    BODY_TOO_LARGE(413, "Body too large"),
    UNSUPPORTED_MEDIA_TYPE(415, "Unsupported media type"),
    UNSUPPORTED_ENCODING(415, "Unsupported encoding"),
    TOO_MANY_WRONG_PASSWORDS(429, "Too many wrong passwords"),
    INTERNAL_ERROR(500, "Internal error"),
    NOT_READY(503, "Not ready"),
    OVERLOADED(503, "Overloaded"),
    REGISTRY_FULL(503, "Registry full"),
    NO_ROOM_FOR_WATCHER(503, "No room"),
    NO_QUORUM(503, "Persistent entries are unavailable for now"),
    IN_DOUBT(503, "Persistent entries are unavailable for now"),
    NO_STORE(503, "Persistent entries are out of service"),
    DISK_FULL(507, "Insufficient storage"),
    /** Only the status describes the problem. See {@link Problem#ofStatus}. */
    OTHER(500, "Error");

    final int status;
    final String title;

    ProblemCode(int status, String title) {
        this.status = status;
        this.title = title;
    }
}
