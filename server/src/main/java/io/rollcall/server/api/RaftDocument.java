package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rollcall.raft.model.StoreStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answer to {@code GET raft}. A node outside any group answers {@link NoGroup}, which has only the first two fields. */
public record RaftDocument(
        @JsonProperty(required = true) String state,
        @Nullable String why,
        @Nullable String self,
        @Nullable String role,
        @Nullable String leader,
        long term,
        List<Member> members,
        @Nullable String group,
        boolean diverged,
        long lag,
        @Nullable String staleBecause,
        int entries,
        long seq,
        long appliedIndex,
        long snapshotIndex,
        @Nullable Disk disk,
        StoreStatus.@Nullable Counts counts) {
    public boolean hasStalledDisk() {
        return disk != null && disk.stalled;
    }

    public record NoGroup(String state, String why) {}

    /** A member. {@code comparison} says whether it has the same entries as this node. */
    public record Member(
            String name,
            @Nullable String address,
            @Nullable String role,
            @Nullable Boolean reachable,
            @Nullable String link,
            @Nullable String comparison,
            @Nullable Long lag) {
        public boolean isDifferent() {
            return "DIFFERENT".equals(comparison);
        }
    }

    public record Disk(long usableBytes, long leastBytes, boolean nearlyFull, boolean stalled) {}
}
