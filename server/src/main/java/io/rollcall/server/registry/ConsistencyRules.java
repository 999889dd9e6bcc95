package io.rollcall.server.registry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Namespace;
import io.rollcall.client.wire.WritableText;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.server.platform.config.checks.CheckMetadata;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.registry.view.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an instance is ephemeral or persistent. The request takes precedence over the metadata of the
 * instance, and the metadata over the configuration; the default is ephemeral. Immutable.
 */
public record ConsistencyRules(List<String> persistentApplications) {
    /** Metadata key with which a Eureka client selects the mode, and which shows the mode to readers. */
    public static final String MARK = Endpoint.MODE_MARK;

    public ConsistencyRules {
        persistentApplications = List.copyOf(persistentApplications);
    }

    /** Rejects an invalid mark, even if the request names the mode. */
    Mode mode(@Nullable Mode asked, Instance instance) {
        String mark = instance.metadata().get(MARK);
        if (mark != null && !mark.equals("true") && !mark.equals("false")) {
            throw new InvalidInstanceException(
                    "the metadata entry " + MARK + " is '" + mark + "'; it has to be true or false where it is given");
        }
        if (asked != null) {
            return asked;
        }
        boolean isPersistent = mark == null
                ? persistentApplications.stream().anyMatch(app -> Namespace.matches(app, instance.app()))
                : mark.equals("false");
        return isPersistent ? Mode.PERSISTENT : Mode.EPHEMERAL;
    }

    /** The persistent form of an instance from a backup. Its metadata already has the address that registered it. */
    public static Instance restored(Instance instance) {
        WritableText.requirePairs("metadata", instance.metadata());
        CheckSpec.requireSound(instance.metadata());
        return instance.withMoreMetadata(Map.of(MARK, "false"));
    }

    /** Removes the marks of the persistent form, and the headers of a check, because lists show all other metadata. */
    static Instance ephemeral(Instance instance) {
        return CheckMetadata.withoutHeaders(
                "false".equals(instance.metadata().get(MARK))
                        ? Marks.without(
                                instance,
                                Set.of(
                                        MARK,
                                        CheckSpec.REGISTERED_FROM,
                                        CheckSpec.REGISTERED_BY,
                                        CheckSpec.DEFAULT_CHECK))
                        : instance);
    }
}
