/** What tokens, certificates and sign-ins prove, and conditions on it. This package knows no roles. */
@NullMarked
package io.rollcall.server.platform.access.proof;

import org.jspecify.annotations.NullMarked;
