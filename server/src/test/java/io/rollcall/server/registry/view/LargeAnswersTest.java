package io.rollcall.server.registry.view;

import static io.rollcall.server.registry.view.ViewFixtures.GZIP;
import static io.rollcall.server.registry.view.ViewFixtures.plain;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class LargeAnswersTest {
    private static final List<LiveInstance> LARGE = large();

    private final HeapBudget budget = new HeapBudget(40 << 20);
    private final ViewPublisher publisher = new ViewPublisher(() -> 0, Duration.ofMinutes(3), budget);
    private final RegistryReader reader = ViewFixtures.reader(publisher);

    /** 160 instances with 20 KB that compress only to about half. */
    private static List<LiveInstance> large() {
        List<LiveInstance> all = new ArrayList<>();
        Random random = new Random(1);
        for (int i = 0; i < 160; i++) {
            byte[] noise = new byte[10_000];
            random.nextBytes(noise);
            LiveInstance small = ViewFixtures.shown("APP" + i % 2, "i" + i, InstanceStatus.UP);
            Instance large = small.encoded()
                    .instance()
                    .withMetadata(Map.of("a", HexFormat.of().formatHex(noise)));
            all.add(new LiveInstance(
                    small.key(),
                    InstanceKind.EPHEMERAL,
                    EncodedInstance.of(large.withLastDirtyTimestamp(1)),
                    small.status(),
                    small.overriddenStatus(),
                    small.lease(),
                    1,
                    small.action()));
        }
        return all;
    }

    private void fillTheRegistryShare() {
        budget.take(Share.REGISTRY, budget.room(Share.REGISTRY));
        reader.trim();
    }

    @ParameterizedTest
    @CsvSource({"JSON,false", "JSON,true", "XML,false", "XML,true"})
    void an_answer_without_room_is_streamed_with_the_same_content(Rendering.Format format, boolean gzip) {
        Rendering rendering = new Rendering(format, false, gzip);
        ViewPublisher roomy = ViewFixtures.publisher();
        LARGE.forEach(roomy::changed);
        LARGE.forEach(publisher::changed);
        fillTheRegistryShare();

        for (Query query : List.of(Query.ALL, Query.DELTA, new Query.OneApplication("APP0"))) {
            assertThat(reader.eureka().read(query, rendering)).isNotNull().isNotInstanceOf(Answer.InMemory.class);
            assertThat(plain(reader, query, rendering)).isEqualTo(plain(ViewFixtures.reader(roomy), query, rendering));
        }
        reader.trim();
        assertThat(budget.room(Share.CACHED_ANSWERS)).isNotNegative();
    }

    @Test
    void caches_shrink_when_the_registry_grows() {
        LARGE.forEach(publisher::changed);
        assertThat(reader.eureka().read(Query.ALL, GZIP)).isInstanceOf(Answer.InMemory.class);
        reader.trim();
        assertThat(budget.used(Share.CACHED_ANSWERS)).isGreaterThan(1_600_000);

        fillTheRegistryShare();

        assertThat(reader.eureka().ready(Query.ALL, GZIP)).isNull();
        assertThat(budget.room(Share.CACHED_ANSWERS)).isNotNegative();
        assertThat(blocks().mapToLong(Block::cachedBytes).sum()).isLessThan(budget.capacity(Share.CACHED_ANSWERS));
    }

    @Test
    void blocks_of_large_instances_stay_small() {
        LARGE.forEach(publisher::changed);

        assertThat(blocks()).allMatch(block -> block.size() * 20_000 <= Block.MAX_BYTES);
        assertThat(blocks().mapToInt(Block::size).sum()).isEqualTo(160);
    }

    private Stream<Block> blocks() {
        return publisher.own(Namespace.PUBLIC).applications().all().stream()
                .flatMap(application -> application.blocks().stream());
    }
}
