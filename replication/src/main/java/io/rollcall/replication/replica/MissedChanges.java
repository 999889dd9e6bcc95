package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/** What a reader lacks that has received an earlier state of this node, or the state of another node. */
public sealed interface MissedChanges {
    /** Only these instances may be shown here differently from what the reader has, or not at all. */
    record These(Set<InstanceKey> keys) implements MissedChanges {
        public These {
            keys = Collections.unmodifiableSet(new LinkedHashSet<>(keys));
        }
    }

    /** The reader has received writes that are not merged here yet. */
    record NotYet() implements MissedChanges {}

    /** The difference cannot be determined, so the reader must receive everything. */
    record Everything() implements MissedChanges {}

    MissedChanges NOT_YET = new NotYet();
    MissedChanges EVERYTHING = new Everything();
}
