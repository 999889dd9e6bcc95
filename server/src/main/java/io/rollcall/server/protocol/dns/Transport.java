package io.rollcall.server.protocol.dns;

/** How a query arrives. */
enum Transport {
    /** The limit is the largest datagram that common networks carry without fragments. */
    UDP(1_232),
    TCP(65_535);

    /** A question has at most 259 bytes. The rest is for options such as cookies and padding. */
    static final int MAX_QUERY_BYTES = 1_232;

    final int maxResponseBytes;

    Transport(int maxResponseBytes) {
        this.maxResponseBytes = maxResponseBytes;
    }
}
