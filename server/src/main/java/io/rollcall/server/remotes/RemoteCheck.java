package io.rollcall.server.remotes;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.files.PrivateFile;
import io.rollcall.server.remotes.kubernetes.KubernetesPolls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** Reads each URL of each remote once, for {@code doctor}. */
record RemoteCheck(List<Remote> remotes, ServerReader.Factory nacos) {
    /** Blocks until all servers have answered or timed out. */
    List<Finding> run() {
        List<CompletableFuture<Finding>> found = new ArrayList<>();
        try (Environment environment = new SystemEnvironment()) {
            for (Remote remote : remotes) {
                remote.credentialsFile()
                        .filter(PrivateFile::isOpenToAll)
                        .map(file -> Finding.problem(
                                "Every user of this machine can read the secrets in " + file + " (remote "
                                        + remote.name() + ").",
                                "chmod 600 " + file))
                        .ifPresent(finding -> found.add(CompletableFuture.completedFuture(finding)));
                try {
                    found.addAll(ask(RemoteAccess.open(remote, nacos), environment));
                } catch (InvalidConfigException unusable) {
                    found.add(
                            CompletableFuture.completedFuture(Finding.problem(String.valueOf(unusable.getMessage()))));
                }
            }
            return found.stream().map(CompletableFuture::join).toList();
        }
    }

    /** Only notes, because the settings do not say which namespaces have instances. */
    List<Finding> otherFallbacks(Fallbacks fallbacks) {
        List<String> names =
                remotes.stream().map(remote -> remote.name().name()).toList();
        return fallbacks.lenders().stream()
                .filter(lender -> !lender.isPublic() && !names.contains(lender.name()))
                .map(lender -> Finding.note(
                        "The fallback " + lender + " is not a remote, so it must be a namespace of this cluster.",
                        "If you mean a remote, write its name: " + String.join(", ", names)))
                .toList();
    }

    private static List<CompletableFuture<Finding>> ask(RemoteAccess access, Environment environment) {
        // One thread reads the servers in turn, and sets these values before each reply.
        AtomicReference<String> note = new AtomicReference<>("");
        AtomicReference<String> unread = new AtomicReference<>("");
        KubernetesPolls.Receiver pods = reading -> {
            unread.set(reading.failure().orElse(""));
            return reading.applications();
        };
        RegistryTransport transport = access.transport(
                environment, environment.loop("remote"), environment.heapBytes() / 8, note::set, pods, failure -> {});
        List<CompletableFuture<Finding>> found = new ArrayList<>();
        for (ServerAddress server : access.servers()) {
            CompletableFuture<Finding> finding = new CompletableFuture<>();
            transport.send(server, new RegistryRequest.FetchAll(), reply -> {
                String failure = String.valueOf(unread.getAndSet(""));
                RegistryReply result = failure.isEmpty() ? reply : new RegistryReply.Unreachable(failure);
                finding.complete(judge(access, server, result, String.valueOf(note.get())));
            });
            found.add(finding);
        }
        return found;
    }

    private static Finding judge(RemoteAccess access, ServerAddress server, RegistryReply reply, String note) {
        String remote = "Remote " + access.remote().name();
        if (reply instanceof RegistryReply.Listed listed) {
            long own =
                    listed.applications().instances().filter(Copy::isOriginal).count();
            String lists = remote + ": " + server + " lists " + own + (own == 1 ? " instance." : " instances.");
            return note.isEmpty() ? Finding.ok(lists) : Finding.note(lists + " " + note);
        }
        return Finding.problem(
                remote + " cannot be read: " + access.explain(server, reply),
                "check that server, and the entry " + access.remote().name() + " of the setting 'remotes'");
    }
}
