package io.rollcall.server.registry.view;

/**
 * An immutable object that each change of some instances replaces. Caches compare it by identity. They refer to it weakly,
 * because it keeps those instances in memory. An earlier version returns when a namespace borrows an application again.
 */
public interface ListVersion {}
