package io.rollcall.client.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Who a certificate is for: DNS names and IP addresses, as text. */
public record CertificateNames(List<String> names, LocalDate end, String issuer) {
    /** Types of names in a certificate (RFC 5280). */
    private static final int DNS = 2;

    private static final int IP = 7;

    public static CertificateNames of(X509Certificate certificate) {
        List<String> names = new ArrayList<>();
        try {
            Collection<List<?>> all = certificate.getSubjectAlternativeNames();
            for (List<?> each : all == null ? List.<List<?>>of() : all) {
                if (each.get(0).equals(DNS) || each.get(0).equals(IP)) {
                    names.add(String.valueOf(each.get(1)));
                }
            }
        } catch (CertificateParsingException broken) {
            // Without readable names, no client accepts the certificate, and the warning says that there are none.
        }
        return new CertificateNames(
                List.copyOf(names),
                LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC),
                certificate.getIssuerX500Principal().getName());
    }

    /** Whether clients that call {@code host}, a name or an IP address without brackets, accept the certificate. */
    public boolean include(String host) {
        String called = host.toLowerCase(Locale.ROOT);
        String wildcard = called.replaceFirst("^[^.]*[.]", "*.");
        return names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .anyMatch(name -> name.equals(called) || name.equals(wildcard) || isSameAddress(name, called));
    }

    private static boolean isSameAddress(String name, String called) {
        // Only IPv6 addresses have several spellings, and no DNS name has a colon.
        if (!name.contains(":") || !called.contains(":")) {
            return false;
        }
        try {
            return InetAddress.getByName(name).equals(InetAddress.getByName(called));
        } catch (UnknownHostException noAddress) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "is for " + (names.isEmpty() ? "no name" : String.join(", ", names)) + ", expires on " + end
                + " and is signed by " + issuer;
    }
}
