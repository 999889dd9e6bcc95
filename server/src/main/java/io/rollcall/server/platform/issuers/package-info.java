/** Verifies the JWTs of the configured issuers, and keeps their keys current. See docs/identity.md. */
@NullMarked
package io.rollcall.server.platform.issuers;

import org.jspecify.annotations.NullMarked;
