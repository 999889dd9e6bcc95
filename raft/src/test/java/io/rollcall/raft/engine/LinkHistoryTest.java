package io.rollcall.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.model.LinkState;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LinkHistoryTest {
    private final LinkHistory link = new LinkHistory();

    /** Repeats the same check, and returns the distinct states that the link goes through. */
    private List<LinkState> states(boolean calls, @Nullable IOException failure) {
        List<LinkState> states = new ArrayList<>();
        for (int i = 0; i < 2 * LinkHistory.PATIENCE; i++) {
            link.check(calls, failure == null, failure);
            states.add(link.state());
        }
        return states.stream().distinct().toList();
    }

    @Test
    void a_one_way_link_is_reported_with_its_direction_once_it_lasts() {
        assertThat(states(false, null)).containsExactly(LinkState.UNKNOWN, LinkState.ONLY_OUTGOING);
        assertThat(states(true, null)).containsExactly(LinkState.UP);
        assertThat(states(false, null)).containsExactly(LinkState.UP, LinkState.ONLY_OUTGOING);
        assertThat(states(true, new ConnectException())).containsExactly(LinkState.DOWN, LinkState.ONLY_INCOMING);
    }

    @Test
    void a_member_that_stops_has_no_one_way_link() {
        states(true, null);

        assertThat(states(false, new ConnectException())).containsExactly(LinkState.DOWN);
    }

    @Test
    void a_dns_or_tls_failure_is_reported_instead_of_a_one_way_link() {
        assertThat(states(true, new UnknownHostException())).containsExactly(LinkState.UNRESOLVED);
        assertThat(states(true, new SSLHandshakeException("expired"))).containsExactly(LinkState.TLS_FAILED);
    }
}
