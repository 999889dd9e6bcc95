package io.rollcall.server.registry.health;

import io.rollcall.server.platform.network.AllowList;
import io.rollcall.server.registry.health.spec.CheckRules;

/** Must be the same on all nodes: otherwise results depend on which node checks an entry. */
public record CheckSettings(boolean enabled, CheckRules rules, AllowList allowed, int parallel) {}
