/**
 * The claims that tokens, certificates and sign-ins make about their owners, and conditions on those claims. This
 * package knows nothing of roles.
 */
@NullMarked
package io.rollcall.server.platform.access.proof;

import org.jspecify.annotations.NullMarked;
