package io.rollcall.server.cli.doctor;

import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.raft.model.Member;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Writes settings as the user gives them: as an option, as an environment variable, or as a line of the file. */
record ConfigLine(Config config) {
    private static final String FLAG = "flag ";
    private static final String VARIABLE = "environment variable ";

    /** Returns the line that gives a key another value, followed by where that line belongs. */
    String with(Key<?> key, String value) {
        String source = config.setting(key).source();
        if (source.startsWith(FLAG)) {
            return source.substring(FLAG.length()) + " " + value;
        }
        if (source.startsWith(VARIABLE)) {
            return source.substring(VARIABLE.length()) + "=" + value;
        }
        return key.name() + ": " + value + (source.startsWith("file ") ? "   (" + source + ")" : "");
    }

    /** Returns the line of {@code raft.members} with other ports. */
    String withRaftPorts(ToIntFunction<Member> port) {
        String members = config.get(Keys.RAFT_MEMBERS).stream()
                .map(each -> each.id() + "@" + HostAndPort.join(each.host(), port.applyAsInt(each)))
                .collect(Collectors.joining(","));
        return with(Keys.RAFT_MEMBERS, members);
    }

    /** Returns the line that sets a key now; with {@code FILE} if it has no value. */
    String now(Key<?> key) {
        String text = config.setting(key).text();
        return with(key, text.isEmpty() ? "FILE" : text);
    }
}
