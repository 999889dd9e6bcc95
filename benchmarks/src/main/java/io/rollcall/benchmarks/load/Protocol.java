package io.rollcall.benchmarks.load;

import java.io.IOException;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The protocol of a connection. */
public final class Protocol {
    public static final Protocol HTTP = new Protocol(port -> new HttpExchange(port, Optional.empty()));
    public static final Protocol GRPC = new Protocol(GrpcExchange::new);

    private interface Opener {
        Exchange open(int port) throws IOException;
    }

    private final Opener opener;

    private Protocol(Opener opener) {
        this.opener = opener;
    }

    static Protocol https(SSLContext tls) {
        return new Protocol(port -> new HttpExchange(port, Optional.of(tls)));
    }

    Exchange open(int port) throws IOException {
        return opener.open(port);
    }
}
