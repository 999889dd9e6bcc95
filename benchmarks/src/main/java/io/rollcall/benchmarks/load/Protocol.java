package io.rollcall.benchmarks.load;

import java.io.IOException;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The protocol of a connection. */
public interface Protocol {
    Protocol HTTP = port -> new HttpExchange(port, Optional.empty());
    Protocol GRPC = GrpcExchange::new;

    static Protocol https(SSLContext tls) {
        return port -> new HttpExchange(port, Optional.of(tls));
    }

    Exchange open(int port) throws IOException;
}
