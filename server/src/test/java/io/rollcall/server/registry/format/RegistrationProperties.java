package io.rollcall.server.registry.format;

import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.MalformedDocumentException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks a property of every registration, whatever its bytes: the server either rejects it with a usable message, or
 * accepts an instance that every format carries unchanged.
 */
final class RegistrationProperties {
    private static final long NOW = 1_800_000_000_000L;
    private static final int LONGEST_MESSAGE = 400;

    private RegistrationProperties() {}

    static void holdForJson(byte[] document) {
        hold(() -> EurekaJson.readRegistration(document, NOW));
    }

    static void holdForXml(byte[] document) {
        hold(() -> EurekaXml.readRegistration(document, NOW));
    }

    private static void hold(Supplier<RegisteredInstance> reading) {
        RegisteredInstance read;
        try {
            read = reading.get();
        } catch (MalformedDocumentException | InvalidInstanceException refused) {
            requireUsable(refused.getMessage());
            return;
        }
        requireEqual(
                "JSON",
                read.instance(),
                EurekaJson.readRegistration(EurekaJson.registration(read.instance()), NOW)
                        .instance());
        requireEqual("XML", read, EurekaXml.readRegistration(EurekaXml.instance(read), NOW));
        Application application = new Application(read.key().app(), List.of(read));
        requireEqual(
                "compact JSON",
                read.instance().hostName(),
                EurekaJson.readApplication(WholeDocuments.of(CompactJson.application(), List.of(application)))
                        .instances()
                        .get(0)
                        .instance()
                        .hostName());
        WholeDocuments.of(EurekaXml.application(true), List.of(application));
    }

    private static void requireEqual(String format, Object before, Object after) {
        if (!before.equals(after)) {
            throw new AssertionError(format + " changed\n" + before + "\ninto\n" + after);
        }
    }

    /** Error messages go into answers and logs, so they must be short and on one line. */
    private static void requireUsable(@Nullable String message) {
        if (message == null || message.length() > LONGEST_MESSAGE) {
            throw new AssertionError("an error message that is missing or too long: " + message);
        }
        if (message.chars().anyMatch(Character::isISOControl)) {
            throw new AssertionError("an error message with control characters: " + message);
        }
    }
}
