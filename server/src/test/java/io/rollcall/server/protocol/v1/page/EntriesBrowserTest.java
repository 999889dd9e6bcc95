package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Tests the form of a persistent entry, also while the Raft group is slow or has no majority. */
class EntriesBrowserTest extends HeadlessBrowserTest {
    private static final InstanceKey ENTRY = new InstanceKey("DB", "db-1");
    private static final String HEADER = "rollcall.check.header.Authorization";

    private Instance stored() {
        return Objects.requireNonNull(node.registry.entry(ENTRY)).instance();
    }

    private static void fill(String host) {
        press("Add persistent entry");
        type("dialog [name=app]", "db");
        type("dialog [name=id]", "db-1");
        type("dialog [name=host]", host);
        type("dialog [name=port]", "8080");
    }

    @Test
    void an_entry_is_added_with_its_whole_check() {
        visit("");
        fill("127.0.0.4:8080");
        confirm();
        see("dialog .failure", "\"Host\" must not include a port; give the port separately.");
        type("[name=host]", "127.0.0.4");
        choose("Health check", "http");
        type("[name='rollcall.check.path']", "/health");
        type("[name=headers]", "Authorization: Bearer a:b=c");
        tabTo("dialog summary");
        key(Keys.ENTER);
        type("[name='rollcall.check.interval']", "often");
        confirm();
        read("dialog .failure", "\"Interval\" 'often'");
        type("[name='rollcall.check.interval']", "1.5min");
        read("dialog pre", "--metadata rollcall.check.path=/health", HEADER + "=VALUE");
        ScreenshotsBrowserTest.take("entry-check");
        key(Keys.ENTER);

        see("#outcome", "db-1 is registered in DB. db-1 receives traffic. Callers get 1 instance of DB.");
        assertThat(stored().metadata())
                .containsAllEntriesOf(Map.of(
                        "rollcall.check", "http",
                        "rollcall.check.path", "/health",
                        "rollcall.check.interval", "1.5min"))
                .containsEntry(HEADER, "Bearer a:b=c");
    }

    @Test
    void an_edit_neither_shows_nor_loses_a_password_and_overwrites_no_other_change() {
        node.persist(Instance.of("DB", "db-1", "127.0.0.4", "127.0.0.4", new Port(8080, true))
                .withMetadata(Map.of("rollcall.check", "http", HEADER, "secret", "note", "two\nlines", "zone", "a")));
        visit("#app=DB&id=db-1");

        press("Edit entry");
        type("[name=metadata]", "zone=b");
        assertThat(strings("return [...document.querySelectorAll('dialog [name]')].map(each => each.value)"))
                .contains("Authorization: (unchanged)")
                .noneMatch(value -> value.contains("secret"));
        ScreenshotsBrowserTest.take("entry-edit");
        confirm();
        read("#outcome", "The entry is saved.");
        assertThat(stored().metadata())
                .containsAllEntriesOf(Map.of(HEADER, "secret", "note", "two\nlines", "zone", "b"));

        press("Edit entry");
        type("[name=host]", "127.0.0.5");
        confirm();
        read("dialog .failure", "give the value of the header Authorization again");
        type("[name=headers]", "Authorization: other");
        CommandRun.at(node, "set", "db", "db-1", "--weight", "2").expect(0);
        confirm();
        read("dialog .failure", "The entry was changed or removed meanwhile");
        press("Cancel");

        press("Edit entry");
        type("[name=host]", "127.0.0.5");
        choose("Health check", "tcp");
        see("dialog .notice.warn", "A TCP check has no headers, so this deletes the stored ones.");
        confirm();
        read("#details", "127.0.0.5:8080");
        assertThat(stored().metadata()).containsEntry("rollcall.weight", "2").doesNotContainKey(HEADER);
    }

    @Test
    void escape_does_not_close_the_dialog_of_a_slow_save() {
        node.persist(LocalNode.instance("OTHER", "x-1"));
        visit("");
        fill("10.0.0.4");
        CompletableFuture<Void> commit = node.store.holdAnswers();
        confirm();
        see("dialog [type=submit]", "Working…");

        for (int i = 0; i < 3; i++) {
            key(Keys.ESCAPE);
            see("dialog[open] [type=submit]", "Working…");
        }
        commit.complete(null);

        read("#outcome", "db-1 is registered in DB.");
        see("dialog");
    }

    @Test
    void a_write_without_a_majority_fails_in_its_dialog_and_keeps_the_form(@TempDir Path folder) {
        try (RaftNodes cluster = new RaftNodes(folder)) {
            eventually(() -> assertThat(cluster.isWhole()).isTrue());
            eventually(() -> cluster.a.persist(LocalNode.instance("OTHER", "x-1")));
            open(cluster.a.url());
            fill("10.0.0.4");
            cluster.b.close();
            cluster.c.close();

            confirm();

            read("dialog .failure", "need a majority of the Raft members");
            ScreenshotsBrowserTest.take("no-majority");
            assertThat(element("dialog [name=host]").getDomProperty("value")).isEqualTo("10.0.0.4");
            assertThat(cluster.a.registry.entry(ENTRY)).isNull();
            see("#outcome", "");
            leavePage();
        }
    }
}
