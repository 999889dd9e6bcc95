package io.rollcall.server.remotes;

import io.rollcall.client.Backoff;
import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.http.FailureListener;
import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.internal.http.HttpTransport;
import io.rollcall.client.internal.net.BlockingHttp;
import io.rollcall.client.internal.settings.CallSettings;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.tls.TlsFailure;
import io.rollcall.client.tls.TokenFile;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.client.tls.UnusableFileException;
import io.rollcall.server.api.http.RelayHeader;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ReceivedProblem;
import io.rollcall.server.remotes.kubernetes.KubernetesPolls;
import io.rollcall.server.remotes.kubernetes.KubernetesSource;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The way to the servers of a remote, with its files read.
 *
 * @param servers with their credentials
 * @param headers for the requests to a Rollcall or Eureka server; read once, when the node has started
 */
record RemoteAccess(
        Remote remote,
        List<ServerAddress> servers,
        Optional<TokenFile> token,
        Optional<TrustedFile> trusted,
        ServerReader.Factory nacos,
        Supplier<Map<String, String>> headers) {

    /** A region that comes back must be seen within seconds, so the retries stay more frequent than those of a client. */
    static final CallSettings CALLS = new CallSettings(
            Duration.ofSeconds(3),
            Duration.ofSeconds(8),
            Duration.ofSeconds(30),
            Duration.ofSeconds(1),
            new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(1)),
            new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5)),
            null);

    static final String MORE_HEAP = "; raise -Xmx in ROLLCALL_JAVA_OPTS";
    static final String NEEDS_HTTPS = "its port speaks TLS; use https in place of http";

    /** Asked for a region that it does not know, a Eureka server leaves out its copies of other regions. */
    private static final String OWN_INSTANCES = "?regions=no-region";

    /** Throws {@link InvalidConfigException} if a file cannot be used. */
    static RemoteAccess open(Remote remote, ServerReader.Factory nacos) {
        String setting = "remotes: remote " + remote.name() + ": ";
        Optional<String> credentials =
                remote.credentialsFile().map(file -> CredentialsFile.read(setting + "credentials-file", file));
        return new RemoteAccess(
                remote,
                remote.servers().stream()
                        .map(server ->
                                credentials.map(line -> with(server, line)).orElse(server))
                        .toList(),
                remote.kubernetes().flatMap(KubernetesSource::tokenFile).map(file -> token(setting, remote, file)),
                remote.trustedFile().map(file -> trusted(setting, file)),
                nacos,
                Map::of);
    }

    /** Tells the remote how long after a change this node's callers may still use the old list. */
    RemoteAccess relaying(Supplier<Duration> delay) {
        return new RemoteAccess(remote, servers, token, trusted, nacos, () -> RelayHeader.of(delay.get()));
    }

    private static ServerAddress with(ServerAddress server, String credentials) {
        String user = URLEncoder.encode(credentials, StandardCharsets.UTF_8).replace("+", "%20");
        return ServerAddress.parse(server.toString().replaceFirst("//", "//" + user + "@"), "");
    }

    private static TokenFile token(String setting, Remote remote, Path file) {
        try {
            return TokenFile.open(file);
        } catch (UnusableFileException unusable) {
            String advice = remote.urls().contains(KubernetesSource.POD_URL)
                    ? ". In a pod, the chart's value kubernetesRemote.namespaces mounts the token."
                            + " Elsewhere, give the URL of the API server, token-file= and trusted-file="
                    : "";
            throw new InvalidConfigException(setting + "token-file: " + unusable.getMessage() + advice);
        }
    }

    private static TrustedFile trusted(String setting, Path file) {
        try {
            return TrustedFile.open(file);
        } catch (UnusableFileException unusable) {
            throw new InvalidConfigException(setting + "trusted-file: " + unusable.getMessage());
        }
    }

    /**
     * Creates a transport with threads of its own, so that it delays no other remote.
     *
     * @param maxBytes the size limit for one whole list
     * @param notes after each read of Nacos or Kubernetes, gets a sentence about what the read left out, or an empty text.
     *     Called on any thread
     * @param listener gets the cause of a failed request before the reply is delivered. Called on any thread
     */
    RegistryTransport transport(
            Environment environment,
            Loop loop,
            long maxBytes,
            Consumer<String> notes,
            KubernetesPolls.Receiver pods,
            Consumer<HttpFailure> listener) {
        FailureListener failures = new Remedies(listener);
        Executor requests = environment.threadPerTask("remote-" + remote.name() + "-request");
        BlockingHttp http = environment.http(
                loop, CALLS.connectTimeout(), CALLS.requestTimeout(), trusted.map(TrustedFile::context));
        http.keepResolved(servers.stream().map(ServerAddress::base).toList());
        trusted.ifPresent(file -> file.watch(loop, environment.threads("remote-" + remote.name() + "-io", 1)));
        if (remote.kind() != Remote.Kind.EUREKA) {
            Executor reading = environment.threads("remote-" + remote.name() + "-reader", 1);
            return new PolledTransport(this, http, requests, reading, environment, maxBytes, notes, pods, failures);
        }
        return new HttpTransport(
                http,
                requests,
                loop,
                CALLS,
                maxBytes,
                OWN_INSTANCES,
                headers.get(),
                ServerAddress::authorization,
                failures);
    }

    /** Tells the operator how to correct a failure. */
    private record Remedies(Consumer<HttpFailure> listener) implements FailureListener {
        @Override
        public String failed(HttpFailure failure) {
            listener.accept(failure);
            if (failure.tls() == TlsFailure.Cause.UNTRUSTED_CERTIFICATE) {
                return failure.why() + "; name its CA with trusted-file=";
            }
            return failure.why() + (failure.cause() == HttpFailure.Cause.TOO_LARGE ? MORE_HEAP : "");
        }

        /**
         * If the remote requires TLS, reports that the URL needs https. A bare status 403 would not tell the operator
         * that.
         */
        @Override
        public RegistryReply refused(int status, byte[] body) {
            return ReceivedProblem.codeOf(body) == ProblemCode.TLS_REQUIRED
                    ? new RegistryReply.Unreachable(NEEDS_HTTPS)
                    : new RegistryReply.Refused(status);
        }
    }

    /** Returns the URL of a server, and why its reply has no list. */
    String explain(ServerAddress server, RegistryReply reply) {
        if (reply instanceof RegistryReply.Unreachable unreachable) {
            return server + ": " + unreachable.reason();
        }
        if (reply instanceof RegistryReply.Unreadable unreadable) {
            return server + " sends no list of a registry: " + unreadable.reason();
        }
        int status = reply instanceof RegistryReply.Refused refused ? refused.status() : 404;
        return server + " responds with " + status + ": " + meaning(server, status);
    }

    private String meaning(ServerAddress server, int status) {
        String credentials = "the credentials in "
                + remote.credentialsFile().map(Path::toString).orElse("the URL");
        boolean isNacos = remote.kind() == Remote.Kind.NACOS;
        boolean logsIn = server.authorization() != null;
        String login = logsIn ? "it does not accept " + credentials : "it needs credentials; add credentials-file=";
        if (status == 500 && logsIn && isNacos) {
            return "Nacos 3 does so for a wrong password; check " + credentials + ", and its log";
        }
        if (status == 400 && "http".equals(server.base().getScheme())) {
            return "many servers do so if their port speaks TLS; try https in place of http";
        }
        return switch (status) {
            case 401 -> login;
            case 403 ->
                login + (isNacos ? "" : ", or it is a Eureka server that has just started")
                        + ", or the user may not read the namespace";
            case 404 -> "no registry is there; use the URL of its clients, which ends with /eureka or /nacos";
            case 410 -> "it has turned its API off; for Nacos, set nacos.core.api.compatibility.client.enabled=true";
            case 429, 503 -> "it is starting, or overloaded";
            default ->
                status / 100 == 3 ? "redirects are not followed; use the URL of the server itself" : "its log says why";
        };
    }
}
