package io.rollcall.server.platform.issuers;

import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.tls.TlsFailure;
import java.io.IOException;

/** A provider gave no usable answer. The message is a clause for people, and contains no secret. */
public final class ProviderException extends IOException {
    private static final long serialVersionUID = 1L;

    public ProviderException(String why) {
        super(why);
    }

    /** Explains the failure of a call to a provider, also if a future has wrapped it. */
    public static String reason(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof ProviderException) {
                return String.valueOf(each.getMessage());
            }
        }
        HttpFailure http = HttpFailure.of(failure);
        return http.why()
                + (http.tls() == TlsFailure.Cause.UNTRUSTED_CERTIFICATE ? "; name its CA with trusted-file=" : "");
    }
}
