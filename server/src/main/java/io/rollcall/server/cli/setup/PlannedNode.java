package io.rollcall.server.cli.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A node to be set up.
 *
 * @param hosts where clients and nodes reach it; other nodes use the first one
 * @param port of HTTPS
 */
record PlannedNode(String name, List<Host> hosts, int port) {
    static final String FORM = "NAME=HOST[:PORT][,HOST...], such as a=registry.example.org,10.0.0.5";

    private static final int DEFAULT_PORT = 8761;
    private static final int MAX_PORT = 65_535;
    /** Distance of the Raft port from that of HTTPS. */
    private static final int TO_RAFT = 1_000;
    /** Keeps the arguments of keytool short. */
    private static final int MAX_HOSTS = 100;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,63}");
    /** Folders beside those of the nodes. */
    private static final Pattern RESERVED = Pattern.compile("(?i)authority|clients|renewed-.*");

    private static final Pattern PLACE = Pattern.compile("(\\[[^\\[\\]]+]|[^:]+)(?::([0-9]{1,5}))?");

    /**
     * Reads {@link #FORM}. The message of an exception names the wrong part.
     *
     * @param earlierPorts by node name; a node keeps its port if the argument names none
     */
    static PlannedNode parse(String argument, Map<String, Integer> earlierPorts) {
        int equals = argument.indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException("'" + argument + "' does not have the form " + FORM);
        }
        String name = argument.substring(0, equals).strip();
        if (!NAME.matcher(name).matches() || RESERVED.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name + "' cannot be the name of a node: use 1 to 64 letters,"
                    + " digits, dots, dashes and underscores, and neither clients nor authority");
        }
        List<Host> hosts = new ArrayList<>();
        int port = 0;
        for (String part : argument.substring(equals + 1).split(",", -1)) {
            // Addresses are often copied from a browser or from the configuration of a client.
            String place = part.strip().replaceFirst("(?i)^https?://", "").replaceFirst("/.*$", "");
            Matcher matcher = PLACE.matcher(place);
            boolean hasPort = matcher.matches() && matcher.group(2) != null;
            int given = hasPort ? Integer.parseInt(matcher.group(2)) : port;
            if (given > MAX_PORT || (hasPort && given == 0) || (port != 0 && given != port)) {
                throw new IllegalArgumentException(
                        name + ": '" + part.strip() + "' needs one port from 1 to " + MAX_PORT + " for all hosts");
            }
            port = given;
            hosts.add(host(name, matcher.matches() ? matcher.group(1) : place));
        }
        if (hosts.size() > MAX_HOSTS) {
            throw new IllegalArgumentException(name + " has more than " + MAX_HOSTS + " hosts");
        }
        return new PlannedNode(
                name,
                hosts.stream().distinct().toList(),
                port == 0 ? earlierPorts.getOrDefault(name, DEFAULT_PORT) : port);
    }

    private static Host host(String node, String text) {
        try {
            return Host.parse(text.replaceFirst("^\\[(.*)]$", "$1"));
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(node + ": " + wrong.getMessage(), wrong);
        }
    }

    boolean isLoopback() {
        return hosts.stream().allMatch(Host::isLoopback);
    }

    /** The path of a file in the folder of this node. */
    String file(String file) {
        return name + "/" + file;
    }

    /** The URL for other nodes and for clients. */
    String url() {
        return "https://" + hosts.get(0).at(port);
    }

    /** The address on which the node listens. */
    String bind() {
        String first = hosts.get(0).text();
        return !isLoopback() ? "0.0.0.0" : first.equals("localhost") ? "127.0.0.1" : first;
    }

    String raftMember() {
        return name + "@" + hosts.get(0).at(raftPort());
    }

    int raftPort() {
        return port + TO_RAFT <= MAX_PORT ? port + TO_RAFT : port - TO_RAFT;
    }

    /** The node in the form that {@link #parse} reads. */
    String argument() {
        return name + "=" + hosts.stream().map(host -> host.at(port)).collect(Collectors.joining(","));
    }
}
