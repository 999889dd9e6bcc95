package io.rollcall.server.registry.read;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.format.CompactJson;
import io.rollcall.server.registry.format.Deflated;
import io.rollcall.server.registry.format.EurekaXml;
import io.rollcall.server.registry.format.InstanceJson;
import io.rollcall.server.registry.format.InstanceJson.Renewed;
import io.rollcall.server.registry.format.JsonBytes;
import io.rollcall.server.registry.format.ListLayout;
import io.rollcall.server.registry.format.Pieces;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.read.AnswerSegment.Ending;
import io.rollcall.server.registry.view.Block;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Renders one answer as a sequence of {@link AnswerSegment}s, in any format. It keeps no instance in memory. Not thread-safe. */
final class AnswerRenderer {

    private final InstanceJson instances;
    private final ListLayout<Renewed> layout;
    private final Pieces.Sink out;
    private final Deflated.@Nullable GzipMember gzip;

    /** That of the last added segment. */
    private @Nullable Ending ending;

    /** Writes the start of the answer. */
    AnswerRenderer(InstanceJson instances, ListLayout<Renewed> layout, boolean compresses, Pieces.Sink out)
            throws IOException {
        this.instances = instances;
        this.layout = layout;
        this.out = out;
        this.gzip = compresses ? new Deflated.GzipMember(out) : null;
        addText(layout.head());
    }

    static ListLayout<Renewed> layout(Query query, Rendering rendering, AnswerContent content, InstanceJson instances) {
        boolean isList = !(query instanceof Query.OneApplication);
        String version = content.version();
        String hash = content.counts().appsHashCode();
        if (rendering.format() == Rendering.Format.XML) {
            boolean compact = rendering.compact();
            return (isList ? EurekaXml.list(version, hash, compact) : EurekaXml.application(compact))
                    .from(Renewed::decoded);
        }
        if (rendering.compact()) {
            return (isList ? CompactJson.list(version, hash) : CompactJson.application()).from(Renewed::decoded);
        }
        return isList ? instances.list(version, hash) : instances.application();
    }

    /** Whether a segment of an earlier answer can be the next one. */
    boolean fits(AnswerSegment segment) {
        return gzip == null ? (segment.before() == null) == (ending == null) : Objects.equals(segment.before(), ending);
    }

    /**
     * Renders the next segment, but does not add it.
     *
     * @param known an earlier ending with the same last instance. Its renewal time is kept, so that the following
     *     segment still fits
     */
    AnswerSegment render(BlockRun run, int from, int to, @Nullable Ending known) {
        LiveInstance last = run.lastBefore(to);
        Ending next = known != null
                ? known
                : new Ending(new WeakReference<>(last), instances.renewed(last).renewedAtMillis());
        List<Block> blocks = run.blocks().subList(from, to);
        JsonBytes text =
                new JsonBytes((int) (blocks.stream().mapToLong(Block::jsonBytes).sum()
                        + 2L * last.encoded().members().length));
        addDictionary(text);
        int start = text.length();
        for (int at = from; at < to; at++) {
            Block block = run.blocks().get(at);
            boolean beginsApplication = run.firsts().get(at);
            if (beginsApplication) {
                layout.beginApplication(text, block.application(), ending == null && at == from);
            }
            for (int i = 0; i < block.size(); i++) {
                if (i > 0 || !beginsApplication) {
                    text.add(layout.separator());
                }
                LiveInstance shown = block.instances().get(i);
                boolean isLast = at == to - 1 && i == block.size() - 1;
                layout.instance()
                        .accept(text, isLast ? new Renewed(shown, next.renewedAtMillis()) : instances.renewed(shown));
            }
        }
        Deflated deflated = gzip == null ? null : Deflated.of(text.array(), start, text.length());
        return new AnswerSegment(
                run.content(from, to), ending, next, deflated == null ? text.toArray() : deflated.bytes(), deflated);
    }

    /** Without a dictionary, the first instance of each segment would take five times as many bytes. */
    private void addDictionary(JsonBytes text) {
        LiveInstance before =
                gzip == null || ending == null ? null : ending.instance().get();
        if (before != null && ending != null) {
            layout.instance().accept(text, new Renewed(before, ending.renewedAtMillis()));
        }
    }

    /** Writes a segment that {@link #fits}. */
    void add(AnswerSegment segment) throws IOException {
        if (gzip == null) {
            out.add(segment.bytes());
        } else {
            gzip.add(Objects.requireNonNull(segment.deflated()));
        }
        ending = segment.ending();
    }

    void end() throws IOException {
        addText(layout.end(ending != null));
        if (gzip != null) {
            gzip.end();
        }
    }

    private void addText(byte[] text) throws IOException {
        if (gzip == null) {
            out.add(text);
        } else {
            gzip.add(Deflated.stored(text));
        }
    }
}
