package io.rollcall.server.system.clients;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.process.SpringEurekaServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Starts a server for each test class, passes it to the tests as an argument, and closes it after them. */
public final class ServerOfClass implements ParameterResolver {
    private static @Nullable SecuredSetup setup;

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == ServerProcess.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ExtensionContext ofClass = context;
        while (ofClass.getTestMethod().isPresent()) {
            ofClass = ofClass.getParent().orElseThrow();
        }
        Class<?> tests = context.getRequiredTestClass();
        return ofClass.getStore(Namespace.create(ServerOfClass.class))
                .computeIfAbsent(tests, _ -> start(tests), ServerProcess.class);
    }

    /** All secured nodes of a JVM share their files, because keys take seconds to create. */
    private static synchronized SecuredSetup setup() {
        if (setup == null) {
            try {
                setup = SecuredSetup.create(
                        Files.createTempDirectory(Path.of("target").toAbsolutePath(), "secured"));
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
        return setup;
    }

    private static ServerProcess start(Class<?> tests) {
        if (tests.isAnnotationPresent(AgainstEureka.class)) {
            return new SpringEurekaServer().started();
        }
        return tests.isAnnotationPresent(AgainstSecuredNode.class)
                ? setup().node().started()
                : new RollcallProcess().started();
    }
}
