package io.rollcall.server.registry.read;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.Footprint;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.platform.memory.Pins;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates {@link PinnedList}s of instances, and finds what the current view has replaced of them. Thread-safe. */
@SuppressWarnings("ReferenceEquality") // the same object takes no further heap
public final class ViewPins {

    /** An instance with its lease, without its statement. */
    private static final int INSTANCE_BYTES = 200;

    private final ComposedViews views;
    private final Pins pins;

    ViewPins(ViewPublisher publisher, ComposedViews views) {
        this.views = views;

        this.pins = new Pins(publisher.budget());
    }

    /** The pins of the whole node. */
    public Pins all() {
        return pins;
    }

    public PinnedList<Block> ofBlocks(List<Block> blocks) {
        return pins.list(blocks, this::addReplaced);
    }

    /** For pieces with at most one instance each. */
    public <T> PinnedList<T> of(List<T> pieces, Function<T, @Nullable LiveInstance> instance) {
        return pins.list(pieces, (piece, tally) -> {
            LiveInstance shown = instance.apply(piece);
            if (shown != null) {
                addReplaced(shown, viewOf(shown), tally);
            }
        });
    }

    private void addReplaced(Block block, PinnedList.Tally tally) {
        LiveInstance first = block.instances().get(0);
        RegistryView view = viewOf(first);
        ApplicationView application = view.applications().get(first.key().app());
        if ((application == null || !application.has(block)) && !views.hasJoined(block)) {
            tally.add(block, block.bytesWithoutInstances());
            block.instances()
                    .forEach(shown -> addReplaced(
                            shown, shown.key().app().equals(first.key().app()) ? view : viewOf(shown), tally));
        }
    }

    private static void addReplaced(LiveInstance shown, RegistryView view, PinnedList.Tally tally) {
        LiveInstance now = view.get(shown.key());
        if (now == null) {
            ApplicationView gone = view.recent().gone().get(shown.key().app());
            now = gone == null ? null : gone.get(shown.key().id());
        }
        byte[] statement = shown.encoded().members();
        if (now != shown) {
            tally.add(shown, INSTANCE_BYTES);
        }
        if (now == null || now.encoded().members() != statement) {
            tally.add(statement, Footprint.of(shown.key(), shown.encoded()));
        }
    }

    /** The view that an instance was taken from. A borrowed one has the key of its origin. */
    private RegistryView viewOf(LiveInstance shown) {
        Namespace namespace = Namespace.of(shown.key());
        RegistryView lent = views.lent(namespace);
        return lent.get(shown.key()) == shown ? lent : views.withSkips(namespace);
    }
}
