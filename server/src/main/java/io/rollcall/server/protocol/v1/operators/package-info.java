/**
 * The routes of maintenance, eviction, outages and callers. They parse a request, call a feature, and format its answer.
 */
@NullMarked
package io.rollcall.server.protocol.v1.operators;

import org.jspecify.annotations.NullMarked;
