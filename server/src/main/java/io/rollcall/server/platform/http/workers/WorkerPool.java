package io.rollcall.server.platform.http.workers;

/** The kinds of work that {@link Workers} keeps apart. */
public enum WorkerPool {
    /** Registrations and other changes. */
    CHANGES("worker-"),
    /** Reads whose answer must be rendered and can be large. */
    READS("read-worker-"),
    /** Answers that are rendered while they are sent. Only these threads wait for clients. Not for routes. */
    STREAMS("stream-worker-"),
    /** Requests with many renewals, and single renewals with a body, which is ignored. */
    RENEWALS("renewal-worker-"),
    /** Messages of other nodes. A node under heavy client load must not look dead to them. */
    PEERS("peer-worker-"),
    /** Batches of Eureka servers, which gain nothing from a late answer. */
    BATCHES("batch-worker-"),
    /** Writes answers that are complete only after the request's thread has returned. Not for routes. */
    RESPONSES("answer-worker-"),
    /** Next requests on connections whose long poll has been answered. Not for routes. */
    LONG_POLLS("poll-worker-");

    final String threadName;

    WorkerPool(String threadName) {
        this.threadName = threadName;
    }
}
