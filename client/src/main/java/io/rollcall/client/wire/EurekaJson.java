package io.rollcall.client.wire;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.Applications;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads and writes the JSON documents of the Eureka protocol. Every reader throws {@link MalformedDocumentException} for
 * a document that it cannot read, and {@link io.rollcall.client.model.InvalidInstanceException} for an invalid instance.
 */
public final class EurekaJson {
    private static final SafeLog log = SafeLog.of(EurekaJson.class);

    private EurekaJson() {}

    /** Reads the body of a registration, {@code {"instance":{...}}}. */
    public static RegisteredInstance readRegistration(byte[] json, long nowMillis) {
        return readDraft(json, false).registration(nowMillis);
    }

    /**
     * Reads the body of a registration whose request path already names the instance. The body may omit the names and
     * the data centre, because clients of this API are not Eureka clients. A port may be a plain number, and has no default.
     */
    public static RegisteredInstance readRegistration(byte[] json, InstanceKey named, long nowMillis) {
        return readDraft(json, true).named(named).registration(nowMillis);
    }

    /** Reads the answer for one instance, {@code {"instance":{...}}}. */
    public static RegisteredInstance readInstance(byte[] json) {
        return readDraft(json, false).shown();
    }

    private static InstanceDraft readDraft(byte[] json, boolean isNative) {
        Json.Reading<InstanceDraft> instance = parser -> InstanceReader.read(parser, new InstanceDraft(isNative));
        return Json.readObject(json, parser -> Json.field(parser, "instance", instance));
    }

    /** Reads the answer for one application, {@code {"application":{...}}}. */
    public static Application readApplication(byte[] json) {
        return Json.readObject(
                json,
                parser -> Json.field(
                        parser,
                        "application",
                        found -> InstanceReader.readApplication(found, any -> true, EurekaJson::logLeftOut)));
    }

    /** Same as {@link #readApplications(InputStream, Consumer)}, but logs the skipped instances. */
    public static Applications readApplications(InputStream json) {
        return readApplications(json, EurekaJson::logLeftOut);
    }

    /**
     * Reads a full list, a delta, or the instances of a virtual address, {@code {"applications":{...}}}. It reads to
     * the end of the stream, because a compressed stream reveals damage only there, and closes the stream.
     *
     * @param leftOut receives each invalid instance, which the result omits
     */
    public static Applications readApplications(InputStream json, Consumer<UnusableInstance> leftOut) {
        return read(json, any -> true, leftOut);
    }

    /** Reads a list, and drops each instance at once that is not wanted, so that it needs no heap. */
    public static Applications readSome(InputStream json, Predicate<Instance> wanted) {
        return read(json, wanted, EurekaJson::logLeftOut);
    }

    private static Applications read(InputStream json, Predicate<Instance> wanted, Consumer<UnusableInstance> leftOut) {
        try (JsonParser source = Json.FACTORY.createParser(json)) {
            return Json.readObject(
                    source,
                    parser -> Json.field(
                            parser, "applications", list -> InstanceReader.readApplications(list, wanted, leftOut)));
        } catch (IOException broken) {
            throw Json.malformed(broken);
        }
    }

    public static void logLeftOut(UnusableInstance unusable) {
        log.warn(
                "left instance '{}' of '{}' out of the registry's response: {}",
                unusable.id(),
                unusable.app(),
                unusable.reason());
    }

    /**
     * Encodes the data that an instance registers about itself as members of a JSON object, without the braces. They
     * exclude {@code status}, the lease and the registry's own fields, so they change only with a new registration.
     */
    public static byte[] statement(Instance instance) {
        return Json.write(
                json -> {
                    json.writeStartObject();
                    InstanceWriter.statement(json, instance);
                    json.writeEndObject();
                },
                1);
    }

    /** Reads a result of {@link #statement}. Rejects text after it, because answers contain a copy of these bytes. */
    public static InstanceDraft readStatement(byte[] members) {
        byte[] object = new byte[members.length + 2];
        object[0] = '{';
        System.arraycopy(members, 0, object, 1, members.length);
        object[object.length - 1] = '}';
        return Json.readObject(object, InstanceReader::read);
    }

    /** Returns a text as a JSON string, with quotes. */
    public static byte[] quoted(String text) {
        return Json.write(json -> json.writeString(text));
    }

    /** Returns the JSON of an application up to its first instance: its name and the start of the list. */
    public static byte[] applicationHead(String name) {
        return Json.write(json -> {
            json.writeRaw("{\"name\":");
            json.writeString(name);
            json.writeRaw(",\"instance\":[");
        });
    }

    /** Writes an instance with the registry's data about it, as one object. */
    public static void writeInstance(JsonGenerator json, RegisteredInstance shown) throws IOException {
        InstanceWriter.shown(json, shown);
    }

    /** Returns the body of a registration. */
    public static byte[] registration(Instance instance) {
        return registration(instance, 0);
    }

    /** Returns the body of a registration that names the start of its process, as Netflix's client does. 0 names none. */
    public static byte[] registration(Instance instance, long process) {
        return Json.write(json -> {
            json.writeStartObject();
            json.writeObjectFieldStart("instance");
            InstanceWriter.statement(json, instance);
            InstanceWriter.statusAndLease(json, instance, InstanceStatus.UNKNOWN);
            json.writeEndObject();
            InstanceWriter.optional(json, "lastUpdatedTimestamp", process == 0 ? null : Long.toString(process));
            json.writeEndObject();
            json.writeEndObject();
        });
    }

    /** Returns the body of a registration that includes the registry's data, above all the status override. */
    public static byte[] registration(RegisteredInstance shown) {
        return Json.write(json -> {
            json.writeStartObject();
            json.writeFieldName("instance");
            InstanceWriter.shown(json, shown);
            json.writeEndObject();
        });
    }

    /** Writes a full list, and leaves the stream open. {@code firstFields} begin the root object; readers of the list skip them. */
    public static void writeApplications(Json.Writing firstFields, Applications applications, OutputStream into)
            throws IOException {
        try (JsonGenerator json = Json.FACTORY.createGenerator(into).disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)) {
            json.writeStartObject();
            firstFields.write(json);
            json.writeObjectFieldStart("applications");
            json.writeStringField("versions__delta", applications.version());
            json.writeStringField("apps__hashcode", applications.appsHashCode());
            json.writeArrayFieldStart("application");
            for (Application application : applications.applications()) {
                json.writeStartObject();
                json.writeStringField("name", application.name());
                json.writeArrayFieldStart("instance");
                for (RegisteredInstance instance : application.instances()) {
                    InstanceWriter.shown(json, instance);
                }
                json.writeEndArray();
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
            json.writeEndObject();
        }
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
