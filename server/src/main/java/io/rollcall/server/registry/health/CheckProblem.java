package io.rollcall.server.registry.health;

import org.jspecify.annotations.Nullable;

/**
 * Why a configured health check never runs.
 *
 * @param permit the entry of {@code health.allow} that would let it run; null if none would, or none is advisable
 * @param isUnresolved whether this node finds no address of the host. Other nodes may find one
 */
public record CheckProblem(String why, @Nullable String permit, boolean isUnresolved) {}
