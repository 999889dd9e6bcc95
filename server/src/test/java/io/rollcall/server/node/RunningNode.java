package io.rollcall.server.node;

import java.util.Map;

/** A {@link LocalNode} in real time. */
public class RunningNode extends LocalNode {
    public RunningNode(String... settings) {
        this(settings(settings));
    }

    public RunningNode(Map<String, String> settings) {
        super(with(settings).inRealTime());
    }
}
