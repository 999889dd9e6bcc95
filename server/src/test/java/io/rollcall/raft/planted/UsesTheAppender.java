package io.rollcall.raft.planted;

import org.apache.ratis.server.leader.LogAppender;

public record UsesTheAppender(LogAppender appender) {}
