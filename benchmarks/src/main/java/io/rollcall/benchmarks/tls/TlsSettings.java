package io.rollcall.benchmarks.tls;

import io.rollcall.benchmarks.Flags.Default;
import java.nio.file.Path;
import java.util.List;

/**
 * The flags.
 *
 * @param keys the kinds of the servers' key: {@code EC} for P-256, {@code RSA} for 2,048 bits
 * @param providers values of {@code tls.provider}
 * @param warmUp connections between the first round and the warm rounds
 */
public record TlsSettings(
        @Default("5000") int clients,
        @Default("EC,RSA") List<String> keys,
        @Default("password,token,certificate") List<String> logins,
        @Default("https,grpc") List<String> protocols,
        @Default("auto") List<String> providers,
        @Default("3000") int warmUp,
        @Default("3") int rounds,
        @Default(value = "-Xmx768m", separator = " ") List<String> jvm,
        @Default("server/target/rollcall.jar") Path server,
        @Default("consul") String consul,

        @Default("server/reference/current/target/spring-eureka.classpath")
        Path reference,

        @Default("benchmarks/results") Path out) {}
