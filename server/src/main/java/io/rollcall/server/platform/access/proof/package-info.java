/**
 * The claims that tokens, certificates and sign-ins make about their owners, conditions on those claims, and the
 * revoked tokens. This package knows nothing of roles.
 */
@NullMarked
package io.rollcall.server.platform.access.proof;

import org.jspecify.annotations.NullMarked;
