package io.rollcall.replication.wire;

import com.fasterxml.jackson.core.StreamReadConstraints;

/** Size limits of messages. A reader rejects a larger message; a sender must split the content into several. */
public final class WireLimits {
    /** Bytes of an uncompressed message. */
    public static final int MESSAGE_BYTES = 16 << 20;

    /** Elements of one list: records, writes, names or results. */
    public static final int LISTED = 200_000;

    /** Different nodes in one message; each incarnation counts. */
    public static final int NODES = 10_000;

    /** Bytes of one instance's statement. */
    public static final int STATEMENT_BYTES = 4 << 20;

    /** Bytes of a statement that a node accepts. A change of its status can add digits to its timestamp later. */
    public static final int ACCEPTED_STATEMENT_BYTES = STATEMENT_BYTES - 1_024;

    /** Highest received value of a number that this node may have to exceed, such as a stamp or an incarnation. */
    static final long COUNTED = Long.MAX_VALUE >> 1;

    /** Characters of a name. */
    static final int NAME = 255;

    /** Characters of the text that gives a reason. */
    static final int REASON = 500;

    /** Nesting depth. The deepest message has a list of items, an item, a list of writes and a record. */
    static final int DEPTH = 8;

    /** Limits of the parser, which checks texts and numbers before it allocates memory for them. */
    static final StreamReadConstraints PARSER = StreamReadConstraints.builder()
            .maxNestingDepth(DEPTH)
            .maxStringLength(4 * REASON)
            .maxNameLength(NAME)
            .maxNumberLength(64)
            .build();

    private WireLimits() {}
}
