package io.rollcall.server.registry.read;

import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.registry.format.Content;
import io.rollcall.server.registry.format.Deflated;
import io.rollcall.server.registry.format.InstanceJson;
import io.rollcall.server.registry.format.JsonBytes;
import io.rollcall.server.registry.format.Pieces;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.BlockCache;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Joins answers in full JSON, which most clients read, from blocks that are already rendered. Thread-safe. */
record FullJson(InstanceJson instances, BlockCache kept) {
    private static final Deflated END_OF_APPLICATION = Deflated.stored(Block.APPLICATION_TAIL);
    private static final byte[] ONE_HEAD = EurekaJson.utf8("{\"application\":");
    private static final byte[] ONE_TAIL = EurekaJson.utf8("}");
    private static final byte[] LIST_TAIL = EurekaJson.utf8("]}}");

    Content application(List<Block> blocks, boolean gzip) {
        return content(ONE_HEAD, List.of(blocks), ONE_TAIL, gzip);
    }

    Content list(String version, String hash, Collection<List<Block>> applications, boolean gzip) {
        byte[] head = EurekaJson.utf8("{\"applications\":{\"versions__delta\":\"" + version + "\",\"apps__hashcode\":\""
                + hash + "\",\"application\":[");
        return content(head, applications, LIST_TAIL, gzip);
    }

    private Content content(byte[] head, Collection<List<Block>> applications, byte[] tail, boolean gzip) {
        return gzip ? out -> compress(out, head, applications, tail) : out -> write(out, head, applications, tail);
    }

    private void compress(Pieces.Sink out, byte[] head, Collection<List<Block>> applications, byte[] tail)
            throws IOException {
        Deflated.GzipMember gzip = new Deflated.GzipMember(out);
        gzip.add(Deflated.stored(head));
        @Nullable Block before = null;
        for (List<Block> blocks : applications) {
            for (Block block : blocks) {
                gzip.add(block.deflated(before, block == blocks.get(0), instances, kept));
                before = block;
            }
        }
        if (before != null) {
            gzip.add(END_OF_APPLICATION);
        }
        gzip.add(Deflated.stored(tail));
        gzip.end();
    }

    private void write(Pieces.Sink out, byte[] head, Collection<List<Block>> applications, byte[] tail)
            throws IOException {
        out.add(head);
        boolean isFirst = true;
        for (List<Block> blocks : applications) {
            for (Block block : blocks) {
                JsonBytes json = new JsonBytes((int) block.jsonBytes());
                block.write(json, isFirst, block == blocks.get(0), instances);
                out.add(json.toArray());
                isFirst = false;
            }
        }
        if (!isFirst) {
            out.add(Block.APPLICATION_TAIL);
        }
        out.add(tail);
    }
}
