package io.rollcall.server.platform.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.stream.Stream;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/**
 * The system resolves hosts, including its hosts file. Name servers answer for SRV records.
 *
 * @param servers their JNDI URL
 * @param timeout how long the first query waits; the second and last waits twice as long
 */
public record JdkDns(String servers, Duration timeout) implements Dns {
    /** Seconds in the JDK's file {@code java.security}. */
    private static final String DEFAULT_UNKNOWN_TTL = "10";

    /** Uses the name servers of the system. */
    public JdkDns() {
        this("dns:", Duration.ofSeconds(1));
    }

    /**
     * Shortens the JDK's cache of addresses to 5 s, and of unknown names to 2 s, unless the operator set them. The name of
     * a pod is unknown while it restarts. Call this before the first look-up.
     */
    public static void forgetSoon() {
        if (Security.getProperty("networkaddress.cache.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", "5");
        }
        if (DEFAULT_UNKNOWN_TTL.equals(Security.getProperty("networkaddress.cache.negative.ttl"))) {
            Security.setProperty("networkaddress.cache.negative.ttl", "2");
        }
    }

    @Override
    public List<String> addresses(String host) throws IOException {
        try {
            // The zone of a link-local address is not valid in a URL, and nodes rarely use such addresses.
            return Stream.of(InetAddress.getAllByName(host))
                    .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                    .toList();
        } catch (UnknownHostException unknown) {
            throw new IOException("no address of " + host + " was found", unknown);
        }
    }

    @Override
    @SuppressWarnings({"JdkObsolete", "BanJNDI"}) // JNDI asks for a Hashtable; the name is checked, the URL is ours
    public List<Target> targets(String service) throws IOException {
        Hashtable<String, String> settings = new Hashtable<>();
        settings.put("java.naming.factory.initial", "com.sun.jndi.dns.DnsContextFactory");
        settings.put("java.naming.provider.url", servers);
        settings.put("com.sun.jndi.dns.timeout.initial", Long.toString(timeout.toMillis()));
        settings.put("com.sun.jndi.dns.timeout.retries", "2");
        try {
            DirContext context = new InitialDirContext(settings);
            try {
                Attribute records =
                        context.getAttributes(service, new String[] {"SRV"}).get("SRV");
                List<Target> targets = records == null ? List.of() : targets(records);
                if (targets.isEmpty()) {
                    throw new IOException("there is no SRV record of " + service);
                }
                return targets;
            } finally {
                context.close();
            }
        } catch (NamingException failed) {
            throw new IOException("no SRV record of " + service + " was found (" + failed.getMessage() + ")", failed);
        }
    }

    private static List<Target> targets(Attribute records) throws NamingException, IOException {
        List<Target> targets = new ArrayList<>();
        NamingEnumeration<?> each = records.getAll();
        while (each.hasMore()) {
            String record = String.valueOf(each.next());
            String[] parts = record.split(" ", -1); // priority, weight, port, target
            if (parts.length != 4 || !parts[2].matches("[0-9]{1,5}")) {
                throw new IOException("'" + record + "' is no SRV record");
            }
            String host = parts[3].replaceFirst("\\.$", "");
            // A target of "." means that the service is not available (RFC 2782).
            if (!host.isEmpty()) {
                targets.add(new Target(host, Integer.parseInt(parts[2])));
            }
        }
        return targets;
    }
}
