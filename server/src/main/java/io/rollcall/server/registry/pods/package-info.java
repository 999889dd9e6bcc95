/** Counts the pods of a joined Kubernetes remote as a namespace's own instances. {@link JoinedPods} is the entry. */
@NullMarked
package io.rollcall.server.registry.pods;

import org.jspecify.annotations.NullMarked;
