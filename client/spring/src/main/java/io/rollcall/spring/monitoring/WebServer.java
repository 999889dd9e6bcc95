package io.rollcall.spring.monitoring;

import jakarta.servlet.ServletContext;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/** The web server of this application. It reads properties, because Spring Boot 4 moved the classes that know it. */
public final class WebServer {
    private final ApplicationContext context;
    private final Environment environment;

    public WebServer(ApplicationContext context) {
        this.context = context;
        this.environment = context.getEnvironment();
    }

    /** Returns 0 without a server, and until it runs. The container of a WAR does not tell, so server.port counts. */
    public int port() {
        Integer running = environment.getProperty("local.server.port", Integer.class);
        if (running == null && isInContainer()) {
            running = environment.getProperty("server.port", Integer.class, 8080);
        }
        return running == null ? 0 : Math.max(0, running);
    }

    /** Tests have a mock servlet context, and no server. */
    private boolean isInContainer() {
        return isServlet()
                && !context.getBean("servletContext").getClass().getSimpleName().contains("Mock");
    }

    private boolean isServlet() {
        return context.containsBean("servletContext");
    }

    public boolean hasTls() {
        return tls("server.ssl").orElse(false);
    }

    /** The actuator's own server inherits TLS unless it has settings for it. */
    boolean hasTlsAtManagementPort() {
        return tls("management.server.ssl").orElseGet(this::hasTls);
    }

    private Optional<Boolean> tls(String prefix) {
        if (!environment.getProperty(prefix + ".enabled", Boolean.class, true)) {
            return Optional.of(false);
        }
        return Stream.of(".bundle", ".key-store", ".certificate")
                        .anyMatch(key -> environment.containsProperty(prefix + key))
                ? Optional.of(true)
                : Optional.empty();
    }

    /** Returns 0 unless the actuator has a server of its own. */
    int managementPort() {
        int port = environment.getProperty("local.management.port", Integer.class, 0);
        return port == port() ? 0 : Math.max(0, port);
    }

    /** Like all paths here, it is empty, or begins with a slash and ends without one. */
    String contextPath() {
        return isServlet() ? Servlets.contextPath(context) : "";
    }

    /** The path of Spring's controllers below the context path. */
    String dispatcherPath() {
        return path(isServlet() ? "spring.mvc.servlet.path" : "spring.webflux.base-path", "");
    }

    String path(String property, String otherwise) {
        String path = text(property, otherwise).replaceAll("^/+|/+$", "");
        return path.isEmpty() ? "" : "/" + path;
    }

    String text(String property, String otherwise) {
        return environment.getProperty(property, otherwise).strip();
    }

    /** Apart, because its class needs the servlet API. */
    private static final class Servlets {
        static String contextPath(ApplicationContext context) {
            return context.getBean("servletContext", ServletContext.class).getContextPath();
        }
    }
}
