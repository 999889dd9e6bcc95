package io.rollcall.server.protocol.dns;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.routing.Target;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** The meaning of a name in the domain. It depends only on the name, never on what is registered. */
sealed interface QueryName {

    String ADDRESSES = "addr";

    enum Fixed implements QueryName {
        /** The domain itself. */
        APEX,
        /** A name without records that has names below it, such as {@code service}. */
        BRANCH,
        /** A name that can never exist. */
        INVALID
    }

    /** {@code HEX.addr}, the target of an SRV record. */
    record Address(String hex) implements QueryName {}

    /**
     * {@code [TAG.]APP.service[.NAMESPACE.ns]}, or {@code _APP._TAG.service[.NAMESPACE.ns]}.
     *
     * @param labels all labels in front of {@code service}
     * @param hasAddresses false for the form with underscores, which has only SRV records
     */
    record Service(Namespace namespace, String application, List<String> tags, String labels, boolean hasAddresses)
            implements QueryName {}

    /** Parses the labels in front of the domain, which are in lower case and joined by dots. */
    static QueryName parse(String name) {
        if (name.isEmpty()) {
            return Fixed.APEX;
        }
        String front = front(name);
        return switch (last(name)) {
            case "service" -> service(Namespace.PUBLIC, front);
            case "ns" -> inNamespace(front);
            case ADDRESSES -> address(front);
            default -> Fixed.INVALID;
        };
    }

    private static QueryName address(String hex) {
        if (hex.isEmpty()) {
            return Fixed.BRANCH;
        }
        boolean isAddress =
                (hex.length() == 8 || hex.length() == 32) && hex.chars().allMatch(HexFormat::isHexDigit);
        return isAddress ? new Address(hex) : Fixed.INVALID;
    }

    private static QueryName inNamespace(String name) {
        String front = front(name);
        if (front.isEmpty()) {
            return Fixed.BRANCH;
        }
        return last(front).equals("service") ? service(new Namespace(last(name)), front(front)) : Fixed.INVALID;
    }

    private static QueryName service(Namespace namespace, String labels) {
        if (labels.isEmpty()) {
            return Fixed.BRANCH;
        }
        String last = last(labels);
        if (last.charAt(0) == '_' && (last.equals("_tcp") || isTag(last.substring(1)))) {
            String front = front(labels);
            List<String> tags = last.equals("_tcp") ? List.of() : List.of(last.substring(1));
            return front.length() > 1 && front.charAt(0) == '_'
                    ? new Service(namespace, front.substring(1), tags, labels, false)
                    : Fixed.BRANCH;
        }
        // A query can name the secure port and a zone, so it has at most two tags.
        List<String> tags = new ArrayList<>(0);
        String rest = labels;
        for (int dot = rest.indexOf('.'); dot > 0 && tags.size() < 2; dot = rest.indexOf('.')) {
            String first = rest.substring(0, dot);
            if (!isTag(first)) {
                break;
            }
            tags.add(first);
            rest = rest.substring(dot + 1);
        }
        return new Service(namespace, rest, tags, labels, true);
    }

    private static boolean isTag(String label) {
        return label.equals(Target.SECURE) || label.startsWith(Target.ZONE);
    }

    private static String last(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** All labels but the last one. */
    private static String front(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }
}
