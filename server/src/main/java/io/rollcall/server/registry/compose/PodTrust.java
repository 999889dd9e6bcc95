package io.rollcall.server.registry.compose;

import java.util.Set;

/**
 * How far a join may rely on the copy of a Kubernetes remote.
 *
 * @param isFresh whether the copy is so new that the readiness of a pod overrules its registration
 * @param unread the applications whose calls go to pods of a Kubernetes namespace that cannot be read
 */
public record PodTrust(boolean isFresh, Set<String> unread) {}
