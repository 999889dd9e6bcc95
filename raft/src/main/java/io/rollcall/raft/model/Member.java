package io.rollcall.raft.model;

import java.util.regex.Pattern;

/**
 * A member of the Raft group.
 *
 * @param id permanent id, independent of the address: letters, digits, dots, dashes and underscores, at most 64
 * @param host host name or address on which its engine listens
 * @param port 1 to 65535
 */
public record Member(String id, String host, int port) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9.:_%-]{1,253}");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|::1");

    public Member {
        requireId(id);
        if (!isHost(host)) {
            throw new IllegalArgumentException("member " + id + ": its host is neither a name nor an address");
        }
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("member " + id + ": port " + port + " is out of range 1 to 65535");
        }
    }

    static void requireId(String id) {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("a member's id has 1 to 64 letters, digits, dots, dashes, underscores");
        }
    }

    static boolean isHost(String host) {
        return HOST.matcher(host).matches();
    }

    /** Whether only this machine can reach a port at this host. */
    static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    public boolean isLoopback() {
        return isLoopback(host);
    }

    public static Member at(String id, String address) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, Math.max(colon, 0)).replaceFirst("^\\[(.*)]$", "$1");
        try {
            return new Member(id, host, Integer.parseInt(address.substring(colon + 1)));
        } catch (NumberFormatException noPort) {
            throw new IllegalArgumentException(
                    "member " + id + " has the address " + address + ", without a port", noPort);
        }
    }

    /** Host and port in one text, with brackets around an IPv6 address. */
    public String address() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
}
