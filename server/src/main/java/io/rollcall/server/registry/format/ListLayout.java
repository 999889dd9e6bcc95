package io.rollcall.server.registry.format;

import io.rollcall.client.wire.EurekaJson;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The layout of a document with applications in one format. A document is written a few instances at a time, so that a
 * large one need not be in memory.
 *
 * @param applicationStart returns the text before the instances of the application with that name
 * @param instance appends one instance
 * @param separator the text between two applications, and between two instances
 */
@SuppressWarnings("ArrayRecordComponent") // never modified or compared
public record ListLayout<T>(
        byte[] head,
        Function<String, byte[]> applicationStart,
        BiConsumer<JsonBytes, T> instance,
        byte[] separator,
        byte[] applicationEnd,
        byte[] tail) {

    private static final byte[] COMMA = {','};
    private static final byte[] END_OF_JSON_APPLICATION = EurekaJson.utf8("]}");

    static <T> ListLayout<T> json(String head, BiConsumer<JsonBytes, T> instance, String tail) {
        return new ListLayout<>(
                EurekaJson.utf8(head),
                EurekaJson::applicationHead,
                instance,
                COMMA,
                END_OF_JSON_APPLICATION,
                EurekaJson.utf8(tail));
    }

    /** The same layout for instances of another type. */
    public <S> ListLayout<S> from(Function<S, T> convert) {
        return new ListLayout<>(
                head,
                applicationStart,
                (out, source) -> instance.accept(out, convert.apply(source)),
                separator,
                applicationEnd,
                tail);
    }

    /** Appends the text before the first instance of an application, which also ends the preceding application. */
    public void beginApplication(JsonBytes out, String name, boolean isFirst) {
        if (!isFirst) {
            out.add(applicationEnd).add(separator);
        }
        out.add(applicationStart.apply(name));
    }

    /** The text after the last instance. */
    public byte[] end(boolean hasInstances) {
        return hasInstances ? Pieces.join(List.of(applicationEnd, tail)) : tail;
    }
}
