/** Rollcall's own API, for operators, deployment pipelines and watching clients, and the health checks. */
@NullMarked
package io.rollcall.server.protocol.v1;

import org.jspecify.annotations.NullMarked;
