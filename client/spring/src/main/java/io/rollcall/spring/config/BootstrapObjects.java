package io.rollcall.spring.config;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Spring Boot's {@code BootstrapRegistry}. Version 4 moved all its types, so the calls use reflection. */
final class BootstrapObjects {
    private final Object registry;

    BootstrapObjects(ApplicationStartingEvent event) {
        this.registry = Objects.requireNonNull(call(event, "getBootstrapContext"));
    }

    /** @throws IllegalStateException if nothing is registered for the type */
    <T> T get(Class<T> type) {
        return Objects.requireNonNull(type.cast(call(registry, "get", type)));
    }

    /** Returns the supplier that is registered for a type now. */
    <T> Optional<Supplier<T>> registered(Class<T> type) {
        return Optional.ofNullable(call(registry, "getRegisteredInstanceSupplier", type))
                .map(supplier -> () -> Objects.requireNonNull(
                        type.cast(ReflectionUtils.invokeMethod(method(supplierType(), "get"), supplier, registry))));
    }

    /** Replaces an earlier registration. The supplier runs once, when the object is first needed. */
    <T> void register(Class<T> type, Supplier<T> supplier) {
        call(registry, "register", type, ReflectionUtils.invokeMethod(method(supplierType(), "from"), null, supplier));
    }

    private Class<?> supplierType() {
        return method(registry.getClass(), "register").getParameterTypes()[1];
    }

    private static @Nullable Object call(Object target, String name, @Nullable Object... arguments) {
        return ReflectionUtils.invokeMethod(method(target.getClass(), name), target, arguments);
    }

    private static Method method(Class<?> type, String name) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Rollcall's starter does not know this version of Spring"
                        + " Boot: " + ClassUtils.getQualifiedName(type) + " has no method " + name));
    }
}
