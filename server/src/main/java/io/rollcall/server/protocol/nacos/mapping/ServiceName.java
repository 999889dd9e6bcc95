package io.rollcall.server.protocol.nacos.mapping;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.WritableText;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A Nacos service within its namespace, in the spelling of the client. */
public record ServiceName(String group, String name) {
    public static final String DEFAULT_GROUP = "DEFAULT_GROUP";

    private static final String SEPARATOR = "@@";

    /** @throws InvalidInstanceException unless the registry accepts the name for an application */
    public ServiceName {
        group = group.isBlank() ? DEFAULT_GROUP : group;
        if (name.isBlank()) {
            throw new InvalidInstanceException("serviceName is missing");
        }
        if (group.contains(SEPARATOR) || group.endsWith("@")) {
            throw new InvalidInstanceException("groupName '" + Excerpt.of(group) + "' has @@ or ends with @");
        }
        if (name.contains(SEPARATOR)) {
            throw new InvalidInstanceException("serviceName '" + Excerpt.of(name) + "' has @@ after its group");
        }
        String vip = vip(group, name);
        WritableText.require("serviceName", vip);
        new InstanceKey(vip, "any").requireAddressable();
    }

    /** Parses {@code GROUP@@name}, or a name in the given group. An empty group is the default group. */
    public static ServiceName parse(String text, String group) {
        int separator = text.indexOf(SEPARATOR);
        return separator < 0
                ? new ServiceName(group, text)
                : new ServiceName(text.substring(0, separator), text.substring(separator + SEPARATOR.length()));
    }

    /**
     * The service of an application: in the spelling of its virtual address if that differs only in case, otherwise
     * in lower case. Empty if no Nacos client can ask for the application.
     */
    public static Optional<ServiceName> of(String application, @Nullable String vip) {
        int group = Math.max(0, application.indexOf(SEPARATOR));
        String spelled = vip != null && vip.toUpperCase(Locale.ROOT).equals(application)
                ? vip
                : application.substring(0, group) + application.substring(group).toLowerCase(Locale.ROOT);
        try {
            return Optional.of(parse(spelled, DEFAULT_GROUP))
                    .filter(service -> service.application().equals(application));
        } catch (InvalidInstanceException noService) {
            return Optional.empty();
        }
    }

    /** The name that HTTP clients and instance ids use: always with the group. */
    public String grouped() {
        return group + SEPARATOR + name;
    }

    /** The virtual address, by which Eureka clients find the service. */
    public String vip() {
        return vip(group, name);
    }

    private static String vip(String group, String name) {
        return group.equalsIgnoreCase(DEFAULT_GROUP) ? name : group + SEPARATOR + name;
    }

    /** The name of the application in upper case, without its namespace. */
    public String application() {
        return InstanceKey.appName(vip());
    }
}
