package io.rollcall.server.registry.health;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.platform.config.checks.ExpectedCodes;
import io.rollcall.server.platform.network.IpLiteral;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One running check. It blocks its thread until the first result, which closes the socket. */
final class Dial implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(Dial.class);

    /** If the timeout fires later than this, the process was paused. */
    private static final Duration PAUSE_TOLERANCE = Duration.ofSeconds(1);

    private static final int BUFFER_BYTES = 2 << 10;
    private static final Pattern DNS_NAME = Pattern.compile(
            "(?=.{1,253}$)LABEL(\\.LABEL)*".replace("LABEL", "[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?"));

    private final CheckTarget target;
    private final Loop loop;
    private final Supplier<SSLSocketFactory> tls;
    private final Consumer<CheckResult> whenDone;
    private final long started;
    private final AtomicBoolean ended = new AtomicBoolean();
    final Socket socket = new Socket(Proxy.NO_PROXY);
    private volatile Loop.Timer timeout = () -> {};
    private volatile String timeoutMessage = "it did not accept a connection within ";

    Dial(CheckTarget target, Loop loop, Supplier<SSLSocketFactory> tls, Consumer<CheckResult> whenDone) {
        this.target = target;
        this.loop = loop;
        this.tls = tls;
        this.whenDone = whenDone;
        this.started = loop.nanos();
    }

    void startTimeout() {
        timeout = loop.after(
                target.timeout(),
                () -> end(CheckResult.bad(timeoutMessage + target.timeout().toMillis() + " ms")));
    }

    @Override
    public void run() {
        try {
            socket.connect(new InetSocketAddress(target.address(), target.port()));
        } catch (ConnectException refused) {
            end(CheckResult.bad("it refuses connections (" + messageOf(refused) + ")"));
            return;
        } catch (NoRouteToHostException unreachable) {
            end(CheckResult.bad("it cannot be reached: " + messageOf(unreachable)));
            return;
        } catch (IOException failed) {
            // A local problem, such as no network, no free port, or an address that cannot be dialled.
            end(CheckResult.untried("this node cannot connect there: " + messageOf(failed)));
            return;
        }
        try {
            end(check());
        } catch (IOException broken) {
            boolean isUntrusted = broken instanceof SSLException && !(broken.getCause() instanceof EOFException);
            end(CheckResult.bad(
                    (isUntrusted ? "its TLS is not trusted: " : "the connection broke: ") + messageOf(broken)));
        }
    }

    private CheckResult check() throws IOException {
        // TCP can connect a socket to itself if nothing listens on the port and the kernel chooses the same port for
        // this end.
        if (socket.getLocalSocketAddress().equals(socket.getRemoteSocketAddress())) {
            return CheckResult.bad("it refuses connections");
        }
        if (target.kind() == CheckSpec.Kind.TCP) {
            return CheckResult.good("accepts connections");
        }
        timeoutMessage = "it sent no complete response within ";
        Socket stream = target.kind() == CheckSpec.Kind.HTTPS ? encrypted() : socket;
        stream.getOutputStream().write(ResponseHead.request(target.request(), host()));
        int status = ResponseHead.readStatus(new BufferedInputStream(stream.getInputStream(), BUFFER_BYTES));
        if (status == 0) {
            return CheckResult.bad(
                    "its response is not HTTP/1.1, or its head has more than " + ResponseHead.MAX_BYTES + " bytes");
        }
        ExpectedCodes expected = target.request().codes();
        return expected.contains(status)
                ? CheckResult.good("responds with " + status)
                : CheckResult.bad("it responds with " + status + ", expected " + expected);
    }

    private static String messageOf(Throwable failure) {
        String message = failure.getMessage();
        return message == null ? failure.getClass().getSimpleName() : Excerpt.of(message, 200);
    }

    /** For HTTPS, the name that the certificate must contain: some servers require both to be equal. */
    private String host() {
        return target.kind() == CheckSpec.Kind.HTTPS && hasName()
                ? target.host() + ":" + target.port()
                : target.where();
    }

    private boolean hasName() {
        return IpLiteral.read(target.host()).isEmpty()
                && DNS_NAME.matcher(target.host()).matches();
    }

    private Socket encrypted() throws IOException {
        String name = hasName() ? target.host() : target.address().getHostAddress();
        SSLSocket encrypted = (SSLSocket) tls.get().createSocket(socket, name, target.port(), true);
        SSLParameters parameters = encrypted.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        if (hasName()) {
            parameters.setServerNames(List.of(new SNIHostName(name)));
        }
        encrypted.setSSLParameters(parameters);
        return encrypted;
    }

    /** Reports the result, unless one was already reported. */
    void end(CheckResult result) {
        if (!ended.compareAndSet(false, true)) {
            return;
        }
        timeout.cancel();
        try {
            socket.close();
        } catch (IOException failed) {
            log.debug("a connection to {} did not close", target.where(), failed);
        }
        long latest = target.timeout().plus(PAUSE_TOLERANCE).toNanos();
        boolean wasPaused = result.kind() == CheckResult.Kind.BAD && loop.nanos() - started > latest;
        whenDone.accept(wasPaused ? CheckResult.untried("this node was paused during the check") : result);
    }
}
