package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.model.StoreStatus.MemberAt;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which nodes share the health checks of persistent entries. */
class CheckingNodesTest {
    private static final List<MemberAt> MEMBERS = List.of(new MemberAt("a", "x:1"), new MemberAt("b", "x:2"));

    @Test
    void a_node_that_holds_no_entries_is_left_none_to_check() {
        assertThat(EntryHealthChecks.checkingNodes(Set.of("a", "b", "c"), MEMBERS))
                .containsExactly("a", "b");
    }

    @Test
    void a_member_that_is_not_ready_is_left_none_either() {
        assertThat(EntryHealthChecks.checkingNodes(Set.of("b", "c"), MEMBERS)).containsExactly("b");
    }

    @Test
    void all_ready_nodes_share_the_checks_while_the_members_are_unknown() {
        assertThat(EntryHealthChecks.checkingNodes(Set.of("a", "c"), List.of())).containsExactlyInAnyOrder("a", "c");
    }
}
