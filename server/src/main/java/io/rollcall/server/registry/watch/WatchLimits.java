package io.rollcall.server.registry.watch;

import java.time.Duration;

/** Most watchers of this node and of one address, and how long a watcher may accept no data. */
public record WatchLimits(int watchers, int perAddress, Duration lag) {}
