package io.rollcall.server.registry.health;

import io.rollcall.server.platform.config.checks.CheckRules;
import io.rollcall.server.platform.network.AllowList;

/** Must be the same on all nodes: otherwise results depend on which node checks an entry. */
public record CheckSettings(boolean enabled, CheckRules rules, AllowList allowed, int parallel) {}
