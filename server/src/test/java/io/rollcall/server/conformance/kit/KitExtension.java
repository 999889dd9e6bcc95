package io.rollcall.server.conformance.kit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestWatcher;

/** Injects the kit into its tests, and adds the result of each test to the table. */
final class KitExtension implements ParameterResolver, BeforeEachCallback, TestWatcher {

    private static Kit kit(ExtensionContext context) {
        return context.getRoot()
                .getStore(Namespace.create(Kit.class))
                .computeIfAbsent(Kit.class, _ -> new Kit(), Kit.class);
    }

    private static ConformanceKit section(ExtensionContext context) {
        return context.getRequiredTestClass().getAnnotation(ConformanceKit.class);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Kit.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return kit(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        Kit kit = kit(context);
        if (section(context).sending()) {
            Optional<String> why = kit.whyNotSending();
            assumeTrue(why.isEmpty(), why.orElse(""));
        }
        kit.peer.startsAnew();
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        record(context, KitTable.PASSED);
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        record(context, KitTable.FAILED);
    }

    @Override
    public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
        record(context, KitTable.NOT_RUN);
    }

    private static void record(ExtensionContext context, String result) {
        String sentence = KitTable.situation(context.getRequiredTestMethod());
        boolean one = context.getDisplayName().endsWith(")");
        EurekaDiffers differs = context.getRequiredTestMethod().getAnnotation(EurekaDiffers.class);
        kit(context)
                .table
                .add(
                        section(context).value(),
                        one ? sentence : sentence + ": " + context.getDisplayName(),
                        result,
                        differs == null ? "" : differs.value());
    }
}
