package io.rollcall.raft.entry;

import io.rollcall.client.model.InstanceKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes batches for the log, and the leader's answers to them. The first byte is the format version. A member that
 * does not know the version must stop: if it skipped the batch, its state would differ from that of the other members.
 * Stateless.
 */
public final class BatchCodec {
    private static final int FORMAT = 3;

    /** Maximum size of a command: one encoded instance and a few short fields. */
    public static final int MAX_COMMAND_BYTES = PersistentEntry.MAX_INSTANCE_BYTES + 4 * 1024;

    public static final int BARRIER_BYTES = 1 + BatchId.BYTES + 8 + 2;

    private BatchCodec() {}

    /** Fails if the command is too large to be read back, because every log entry must stay readable. */
    public static byte[] command(Command command) {
        ByteWriter to = new ByteWriter();
        writeCommand(to, command);
        byte[] bytes = to.toBytes();
        if (bytes.length > MAX_COMMAND_BYTES) {
            throw new IllegalArgumentException(
                    "a command of " + bytes.length + " bytes; at most " + MAX_COMMAND_BYTES + " are allowed");
        }
        return bytes;
    }

    public static byte[] batch(BatchId id, long at, List<byte[]> commands) {
        ByteWriter to = new ByteWriter()
                .u8(FORMAT)
                .i64(id.proposer())
                .i64(id.number())
                .i64(at)
                .u16(commands.size());
        commands.forEach(to::bytes);
        return to.toBytes();
    }

    public static byte[] barrier() {
        return batch(BatchId.NONE, 0, List.of());
    }

    /** Throws {@link MalformedBytesException} if the bytes are not a batch in a format that this version knows. */
    public static Batch readBatch(ByteBuffer bytes) {
        ByteReader from = open(bytes);
        BatchId id = new BatchId(from.i64(), from.i64());
        long at = from.i64();
        int count = from.u16();
        if (count > Batch.MAX_COMMANDS) {
            throw new MalformedBytesException("a batch of " + count + " commands");
        }
        List<Command> commands = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            commands.add(readCommand(from.part("a command", MAX_COMMAND_BYTES)));
        }
        from.requireEnd();
        return new Batch(id, at, commands);
    }

    public static byte[] results(List<ProposeResult> results) {
        ByteWriter to = new ByteWriter().u8(FORMAT).u16(results.size());
        for (ProposeResult result : results) {
            if (result instanceof ProposeResult.Committed done) {
                to.u8(1).i64(done.version()).i64(done.seq());
            } else if (result instanceof ProposeResult.Conflict conflict) {
                to.u8(2).i64(conflict.version());
            } else {
                to.u8(3);
            }
        }
        return to.toBytes();
    }

    /** Throws {@link MalformedBytesException} if the bytes are not encoded {@link #results}. */
    public static List<ProposeResult> readResults(ByteBuffer bytes) {
        ByteReader from = open(bytes);
        int count = from.u16();
        List<ProposeResult> results = new ArrayList<>(Math.min(count, Batch.MAX_COMMANDS));
        for (int i = 0; i < count; i++) {
            int kind = from.u8();
            results.add(
                    switch (kind) {
                        case 1 -> new ProposeResult.Committed(from.i64(), from.i64());
                        case 2 -> new ProposeResult.Conflict(from.i64());
                        case 3 -> new ProposeResult.Missing();
                        default -> throw new MalformedBytesException("no result has the code " + kind);
                    });
        }
        from.requireEnd();
        return results;
    }

    private static ByteReader open(ByteBuffer bytes) {
        ByteReader from = new ByteReader(bytes);
        int format = from.u8();
        if (format != FORMAT) {
            throw new MalformedBytesException(
                    "format " + format + " is not known here; this version knows format " + FORMAT);
        }
        return from;
    }

    private static void writeCommand(ByteWriter to, Command command) {
        switch (command) {
            case Command.Register register -> EntryCodec.writeInstance(writeHead(to, 1, command), register.instance());
            case Command.Update update -> EntryCodec.writeInstance(writeHead(to, 2, command), update.instance());
            case Command.Cancel _ -> writeHead(to, 3, command);
            case Command.SetOverride override -> writeHead(to, 4, command).u8(EntryCodec.code(override.status()));
            case Command.ClearOverride _ -> writeHead(to, 5, command);
            case Command.Adopt adopt -> EntryCodec.writeInstance(writeHead(to, 6, command), adopt.instance());
            case Command.Release _ -> writeHead(to, 7, command);
        }
    }

    private static ByteWriter writeHead(ByteWriter to, int kind, Command command) {
        EntryCodec.writeKey(to.u8(kind), command.key());
        long version = command.expected().version();
        return version > 0 ? to.u8(2).i64(version) : to.u8(version == 0 ? 1 : 0);
    }

    private static Command readCommand(ByteReader from) {
        int kind = from.u8();
        InstanceKey key = EntryCodec.readKey(from);
        Expected expected = readExpected(from);
        Command command = switch (kind) {
            case 1 -> new Command.Register(key, EntryCodec.readInstance(from), expected);
            case 2 -> new Command.Update(key, EntryCodec.readInstance(from), expected);
            case 3 -> new Command.Cancel(key, expected);
            case 4 -> new Command.SetOverride(key, EntryCodec.status(from.u8()), expected);
            case 5 -> new Command.ClearOverride(key, expected);
            case 6 -> new Command.Adopt(key, EntryCodec.readInstance(from));
            case 7 -> new Command.Release(key, expected);
            default -> throw new MalformedBytesException("no command has the code " + kind);
        };
        from.requireEnd();
        return command;
    }

    private static Expected readExpected(ByteReader from) {
        int kind = from.u8();
        return switch (kind) {
            case 0 -> Expected.ANYTHING;
            case 1 -> Expected.ABSENT;
            case 2 -> Expected.version(from.count("version", 1));
            default -> throw new MalformedBytesException("no expectation has the code " + kind);
        };
    }
}
