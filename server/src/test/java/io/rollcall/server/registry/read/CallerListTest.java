package io.rollcall.server.registry.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.compose.RemoteNamespace;
import io.rollcall.server.registry.view.Endpoint;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.Instances;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CallerListTest {
    private static final Namespace DEV = new Namespace("dev");
    private static final Namespace WEST = new Namespace("west");

    private final ViewPublisher publisher = ViewFixtures.publisher();
    private final ComposedViews views = ComposedViews.attach(publisher, Fallbacks.parse("public=dev west"));
    private final RegistryReader reader = new RegistryReader(publisher, views, lease -> 7, 64 << 20);

    private InstanceKey show(Namespace namespace, String id, InstanceStatus status) {
        LiveInstance shown = ViewFixtures.shown(namespace.stored("orders"), id, status);
        publisher.changed(shown);
        return shown.key();
    }

    private CallerList list() {
        return reader.list(Namespace.PUBLIC);
    }

    @Test
    void a_list_keeps_its_instances_and_their_version_through_a_switch() {
        show(DEV, "lent", InstanceStatus.UP);
        CallerList before = list();
        InstanceKey own = show(Namespace.PUBLIC, "own", InstanceStatus.UP);

        assertThat(before.endpoints("orders")).map(Endpoint::id).containsExactly("lent");
        assertThat(before.origin("orders")).isEqualTo(DEV);
        assertThat(before.find(own)).isNull();
        assertThat(list().find(own)).isNotNull();
        assertThat(list().version("orders")).isNotSameAs(before.version("orders"));
    }

    @Test
    void callers_depend_on_a_fallback_unless_another_namespace_supplies_the_application() {
        assertThat(dependencies()).containsExactly(Namespace.PUBLIC, DEV, WEST);
        show(WEST, "far", InstanceStatus.UP);
        assertThat(dependencies()).containsExactly(Namespace.PUBLIC, WEST);
        show(Namespace.PUBLIC, "own", InstanceStatus.UP);
        assertThat(dependencies()).containsExactly(Namespace.PUBLIC);
    }

    private Stream<Namespace> dependencies() {
        return Stream.of(Namespace.PUBLIC, DEV, WEST, new Namespace("other"))
                .filter(other -> list().dependsOn("orders", other));
    }

    @Test
    void a_switch_changes_all_instances_of_both_origins() {
        show(WEST, "far", InstanceStatus.UP);
        show(DEV, "down", InstanceStatus.DOWN);
        CallerList before = list();
        show(DEV, "first", InstanceStatus.UP);

        assertThat(WatchedList.first(before, name -> false)
                        .next(list(), name -> false)
                        .changed())
                .allMatch(Namespace.PUBLIC::contains)
                .map(InstanceKey::id)
                .containsExactly("down", "first", "far");
    }

    @ParameterizedTest
    @EnumSource(names = {"EPHEMERAL", "REMEMBERED", "PERSISTENT"})
    void a_borrowed_instance_keeps_its_kind(InstanceKind kind) {
        LiveInstance like = ViewFixtures.shown("DEV/ORDERS", "a", InstanceStatus.UP);
        publisher.changed(new LiveInstance(
                like.key(),
                kind,
                like.encoded(),
                like.status(),
                like.overriddenStatus(),
                like.lease(),
                1,
                like.action()));

        assertThat(list().instances("orders")).map(LiveInstance::kind).containsExactly(kind);
        assertThat(list().endpoints("orders"))
                .map(Endpoint::ephemeral)
                .containsExactly(kind != InstanceKind.PERSISTENT);
    }

    @Test
    void a_copy_gets_its_kind_from_the_mark_of_the_remote() {
        RemoteNamespace west = views.remote(WEST);
        west.put(Instances.registered(Instances.up("ORDERS", "a")));
        west.put(Instances.registered(Instances.up("ORDERS", "b").withMetadata(Map.of("rollcall.ephemeral", "false"))));

        assertThat(list().instances("orders"))
                .map(LiveInstance::kind)
                .containsExactly(InstanceKind.EPHEMERAL_COPY, InstanceKind.PERSISTENT_COPY);
    }
}
