/**
 * Judges a node by its documents, for {@code doctor}, {@code cluster}, {@code raft status} and the page. The rules are
 * pure functions, so a command can judge a node of the last release: a field that is missing gives no finding.
 */
@NullMarked
package io.rollcall.server.diagnosis.findings;

import org.jspecify.annotations.NullMarked;
