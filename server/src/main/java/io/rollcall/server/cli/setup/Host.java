package io.rollcall.server.cli.setup;

import io.rollcall.client.model.internal.HostAndPort;
import java.net.IDN;
import java.net.InetAddress;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A host as certificates and URLs need it: in lower case and ASCII.
 *
 * @param text a name or an IP address; an IPv6 address has no brackets
 * @param isIp whether it is an IP address
 * @param isLoopback whether it leads back to the machine that uses it
 */
record Host(String text, boolean isIp, boolean isLoopback) {
    private static final int MAX_LENGTH = 253;
    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final Pattern NAME = Pattern.compile("(" + LABEL + "\\.)*" + LABEL);

    /** @throws IllegalArgumentException if no client could use this host; the message says why */
    static Host parse(String typed) {
        String text = ascii(typed.strip()).toLowerCase(Locale.ROOT).replaceFirst("(?<=.)\\.$", "");
        if (text.contains(":") || text.matches("(.*\\.)?[0-9]+")) {
            return ip(typed, text);
        }
        if (text.contains("_")) {
            throw wrong(typed, "has an underscore, which Java accepts in no https URL: use an alias or the IP address");
        }
        if (text.length() > MAX_LENGTH || !NAME.matcher(text).matches()) {
            throw wrong(typed, "is neither a host name nor an IP address");
        }
        return new Host(text, false, text.equals("localhost"));
    }

    /** Returns an international name as DNS has it, and any other text as it is. */
    private static String ascii(String text) {
        try {
            return IDN.toASCII(text);
        } catch (IllegalArgumentException noName) {
            return text;
        }
    }

    private static Host ip(String typed, String text) {
        if (text.contains("%")) {
            throw wrong(typed, "has a zone, which only one machine knows");
        }
        InetAddress address = HostAndPort.ipAddress(text).orElseThrow(() -> wrong(typed, "is no IP address"));
        if (address.isAnyLocalAddress()) {
            throw wrong(typed, "stands for all addresses of a machine: name the ones that clients use");
        }
        return new Host(text, true, address.isLoopbackAddress());
    }

    /** The host with a port, as both stand in a URL. */
    String at(int port) {
        return HostAndPort.join(text, port);
    }

    private static IllegalArgumentException wrong(String typed, String why) {
        return new IllegalArgumentException("'" + typed.strip() + "' " + why);
    }
}
