package io.rollcall.server.platform.config.checks;

public record Thresholds(int healthyAfter, int unhealthyAfter) {
    static final Thresholds DEFAULT = new Thresholds(2, 3);
    static final int MAX = 100;
}
