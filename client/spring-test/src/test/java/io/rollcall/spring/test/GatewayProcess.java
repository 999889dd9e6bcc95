package io.rollcall.spring.test;

import io.rollcall.client.RegistryClient;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;

/** Starts a reactive gateway on Netty in a new JVM, without the libraries that only other tests need. */
final class GatewayProcess {
    /** Precedes the number of applications that were loaded when the web server started. */
    static final String LOADED = "applications at the web server's start: ";

    private static final String OTHER_LIBRARIES =
            "mvc|boot-servlet|boot-tomcat|embed-core|embed-websocket|eureka|boot-admin|cloud-config|thymeleaf|migrator";

    private GatewayProcess() {}

    @EnableAutoConfiguration
    static class Routing {
        /** The event is matched by its simple name, because its package depends on the version of Spring Boot. */
        @Bean
        ApplicationListener<ApplicationEvent> report(RegistryClient client) {
            return event -> {
                if (event.getClass().getSimpleName().endsWith("WebServerInitializedEvent")) {
                    System.out.println(
                            LOADED + client.directory().applicationNames().size());
                }
            };
        }
    }

    @FeignClient("users")
    interface Users {}

    /**
     * A gateway with a bean that needs a Feign client. Creating the bean starts Feign's child context, which makes the
     * gateway read its routes.
     */
    @EnableAutoConfiguration
    @EnableFeignClients(clients = Users.class)
    static class WithFeign {
        @Bean
        Object tokens(Users users) {
            return List.of(users);
        }
    }

    static TestProcess withoutFeign(int port, List<String> settings) {
        return withoutFeign(Routing.class, port, settings);
    }

    static TestProcess withoutFeign(Class<?> application, int port, List<String> settings) {
        return start(application, OTHER_LIBRARIES + "|feign", port, settings);
    }

    static TestProcess withFeign(int port, List<String> settings) {
        return start(WithFeign.class, OTHER_LIBRARIES, port, settings);
    }

    private static TestProcess start(Class<?> application, String leftOut, int port, List<String> settings) {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !new File(entry).getName().matches(".*(" + leftOut + ").*"))
                .collect(Collectors.joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(List.of(
                "-cp",
                classPath,
                SpringApplication.class.getName(),
                "--spring.main.sources=" + application.getName(),
                "--spring.application.name=gateway",
                "--spring.cloud.rollcall.instance.register=false",
                "--reactive-gateway=true",
                "--server.address=127.0.0.1",
                "--server.port=" + port));
        settings.forEach(setting -> arguments.add("--" + setting));
        return TestProcess.java(arguments);
    }
}
