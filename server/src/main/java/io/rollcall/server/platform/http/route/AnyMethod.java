package io.rollcall.server.platform.http.route;

import jakarta.ws.rs.HttpMethod;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares a route for all HTTP methods. Only a {@link DirectResource} can have one. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@HttpMethod(AnyMethod.NAME)
public @interface AnyMethod {
    String NAME = "*";
}
