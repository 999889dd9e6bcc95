package io.rollcall.server.platform.http.jersey;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyWriter;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.concurrent.CompletionStage;

/**
 * Declares that a {@code CompletionStage} can be written as any media type. Otherwise Jersey would assume that it can
 * only be written as text, and answer 406 to clients that accept only JSON. Jersey never calls {@link #writeTo}.
 */
public final class CompletionStageWriter implements MessageBodyWriter<CompletionStage<?>> {
    @Override
    public boolean isWriteable(Class<?> type, Type generic, Annotation[] annotations, MediaType mediaType) {
        return CompletionStage.class.isAssignableFrom(type);
    }

    @Override
    public void writeTo(
            CompletionStage<?> stage,
            Class<?> type,
            Type generic,
            Annotation[] annotations,
            MediaType mediaType,
            MultivaluedMap<String, Object> headers,
            OutputStream out) {
        throw new IllegalStateException("a CompletionStage must be complete before it is written");
    }
}
