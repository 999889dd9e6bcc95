package io.rollcall.server.cli.export;

import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.servers.NacosHttp;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The token for one Nacos server. It outlasts a connection, because a restarted Nacos serves gRPC clients some seconds
 * before it accepts a login. Not thread-safe.
 */
final class NacosToken {
    /**
     * The minimum time between logins. Nacos answers a missing permission as it answers an expired token, so each
     * refused request would otherwise cause a login, for which Nacos hashes the password.
     */
    private static final Duration BETWEEN_LOGINS = Duration.ofSeconds(5);

    private final NacosHttp http;
    private final Console console;
    private long loginNanos;

    /** Null unless the last login has failed. */
    private @Nullable FailedLoginException failure;

    /** Logs in. */
    NacosToken(NacosHttp http, Console console) {
        this.http = http;
        this.console = console;
        logIn();
    }

    private void logIn() {
        loginNanos = console.nanos().getAsLong();
        http.renewToken();
    }

    String text() {
        return http.token();
    }

    /** Tries to replace a token that Nacos has refused. Returns whether the token differs now, or throws the login's failure. */
    boolean replace(String refused) {
        if (text().equals(refused) && console.since(loginNanos).compareTo(BETWEEN_LOGINS) >= 0) {
            try {
                logIn();
                failure = null;
            } catch (ServerReader.RefusedException denied) {
                failure = new FailedLoginException(denied);
            } catch (CommandFailedException | MalformedDocumentException failed) {
                // Report a refusal, so that the gRPC connection stays. Without a token, a new one would be useless.
                failure = new FailedLoginException("needs a new login, which has failed: " + failed.getMessage());
            }
        }
        if (failure != null) {
            throw failure;
        }
        return !text().equals(refused);
    }
}
