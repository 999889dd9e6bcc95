package io.rollcall.server.protocol.v1.document.drains;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.rollcall.server.protocol.v1.document.LastingDrainDocument;
import io.rollcall.server.protocol.v1.document.SelectionDocument;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The preview or the result of a drain or an undrain of a host.
 *
 * @param plan identifies the changes of a preview, so that the action can require the same ones
 * @param lastOf the applications that lose their last living instance, for display
 * @param steps the number of instances by {@link Step}, including those that do not fit into {@code instances}
 * @param remaining the number of instances that need the change, and do not get it
 * @param seesAllNamespaces if false, the host may have instances that the caller may not read
 * @param deliveries which watchers know of a drain, by namespace; empty in a preview and after an undrain
 * @param lasting null unless the request concerns a lasting drain
 */
public record HostChangeDocument(
        String host,
        @JsonProperty(required = true) String plan,
        List<String> lastOf,
        Map<String, Integer> steps,
        int remaining,
        boolean seesAllNamespaces,
        List<Row> instances,
        Map<String, DrainDocument> deliveries,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Lasting lasting) {

    /**
     * What the request does with lasting drains.
     *
     * @param namespaces where it begins or ends one; {@code *} stands for all
     * @param staying the drains that still apply to the host or its instances after an undrain
     * @param unconfirmed the nodes that may run without the change
     */
    public record Lasting(
            List<String> namespaces,
            List<LastingDrainDocument> staying,
            List<String> unconfirmed,
            List<String> warnings) {}

    /** What the request does with an instance. The names of the constants are part of the HTTP API. */
    public enum Step {
        CHANGE,
        /** The instance already has the wanted state at this node. */
        ALREADY,
        /** The instance keeps its override, which is no drain, or outlasts the lasting drain of its host. */
        OTHER_OVERRIDE,
        FORBIDDEN,
        OTHER_NAMESPACE,
        /**
         * The instance has not registered this host, but shares a host name or an IP address with an instance that has.
         */
        OTHER_NAME,
        /** The instance belongs to another registry. */
        REMOTE,
        /** The instance left the registry during the request. */
        GONE,
        FAILED
    }

    /**
     * One instance.
     *
     * @param step the name of a {@link Step}
     * @param remains whether it needs the change, and does not get it
     * @param problem why the change has failed
     */
    public record Row(SelectionDocument.Located instance, String step, boolean remains, @Nullable String problem) {
        public boolean has(Step wanted) {
            return step.equals(wanted.name());
        }
    }

    public int count(Step step) {
        return steps.getOrDefault(step.name(), 0);
    }

    public HostChangeDocument with(Map<String, DrainDocument> reports) {
        return new HostChangeDocument(
                host, plan, lastOf, steps, remaining, seesAllNamespaces, instances, reports, lasting);
    }
}
