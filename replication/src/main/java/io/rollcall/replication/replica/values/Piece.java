package io.rollcall.replication.replica.values;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A part of a value, in the id of an override record: {@code rollcall.value:TAG:INDEX:COUNT:TEXT}. Nodes of earlier
 * releases reject a new type of record, but they replicate an override whose instance does not exist, and never list
 * it. So values need no change of the peer protocol, and a rollback of one node works.
 *
 * <p>A value never changes: its tag is a hash of its content. It counts while the records of all its pieces are live.
 */
public record Piece(String tag, int index, int count, String text) {

    /** No instance may have an id that begins like this. */
    public static final String PREFIX = "rollcall.value:";

    /** The status of a live piece's record. Any other status would do as well. */
    public static final InstanceStatus LIVE = InstanceStatus.OUT_OF_SERVICE;

    /** Leaves room for the other fields within {@link InstanceKey#MAX_LENGTH}. */
    private static final int TEXT_LENGTH = 208;

    private static final int TAG_LENGTH = 16;
    private static final int TABLE_BYTES = 500;
    private static final Pattern FORM =
            Pattern.compile(Pattern.quote(PREFIX) + "([\\w-]{16}):(\\d{1,3}):(\\d{1,3}):([\\w-]+)");

    /** A value with the id of its instance. */
    record Content(String id, OperatorValue value) {}

    /** Whether a record belongs to a value, and not to an instance. */
    public static boolean isPiece(InstanceKey key) {
        return key.id().startsWith(PREFIX);
    }

    /** The heap that a piece takes beyond its record: its part of the joined value, and its places in the tables. */
    public static long addedBytes(InstanceKey key) {
        return TABLE_BYTES + 2L * key.id().length();
    }

    /** Returns null for any other key. */
    public static @Nullable Piece of(InstanceKey key) {
        Matcher form = isPiece(key) ? FORM.matcher(key.id()) : null;
        return form != null && form.matches()
                ? new Piece(
                        form.group(1), Integer.parseInt(form.group(2)), Integer.parseInt(form.group(3)), form.group(4))
                : null;
    }

    /** The keys of the records that hold a value. */
    public static List<InstanceKey> keys(InstanceKey instance, OperatorValue value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeUTF(instance.id());
            write(out, value);
        } catch (IOException tooLong) {
            throw new UncheckedIOException(tooLong);
        }
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String whole = base64.encodeToString(bytes.toByteArray());
        String tag = base64.encodeToString(Sha256.newDigest().digest(bytes.toByteArray()))
                .substring(0, TAG_LENGTH);
        int count = (whole.length() + TEXT_LENGTH - 1) / TEXT_LENGTH;
        List<InstanceKey> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String text = whole.substring(i * TEXT_LENGTH, Math.min(whole.length(), (i + 1) * TEXT_LENGTH));
            keys.add(new InstanceKey(instance.app(), PREFIX + tag + ":" + i + ":" + count + ":" + text));
        }
        return keys;
    }

    /** Reads the joined texts of all pieces. Returns null for garbage, which a client of an earlier release can write. */
    static @Nullable Content read(String whole) {
        try (DataInputStream in = new DataInputStream(
                new ByteArrayInputStream(Base64.getUrlDecoder().decode(whole)))) {
            return new Content(in.readUTF(), readValue(in));
        } catch (IOException | IllegalArgumentException garbage) {
            return null;
        }
    }

    /** The bytes of a value, also in the file of the last list. */
    public static void write(DataOutputStream out, OperatorValue value) throws IOException {
        out.writeUTF(value.name());
        out.writeUTF(value.text());
        out.writeUTF(value.author());
        out.writeLong(value.setAtMillis());
        out.writeBoolean(value.lingers());
    }

    public static OperatorValue readValue(DataInputStream in) throws IOException {
        return new OperatorValue(in.readUTF(), in.readUTF(), in.readUTF(), in.readLong(), in.readBoolean());
    }
}
