package io.rollcall.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a registry for the tests of a class. All classes of a JVM share it. Methods may have a {@link TestRegistry} as a
 * parameter.
 *
 * <p>The application of a Spring Boot test uses this registry, through the Rollcall starter, Spring Cloud's Eureka
 * client or Spring Cloud Alibaba's Nacos client. Other tests need no Spring, and give {@link TestRegistry#url} to their client.
 *
 * <pre>{@code
 * @SpringBootTest
 * @WithRollcall
 * class ShopTest {
 *     @Test
 *     void calls_orders(TestRegistry registry) {
 *         registry.register("orders", port);
 *         // The application finds the instance from here on.
 *     }
 * }
 * }</pre>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(RollcallExtension.class)
public @interface WithRollcall {
    /** Whether the application of a Spring Boot test registers itself. It needs a web server on a real port for that. */
    boolean register() default false;
}
