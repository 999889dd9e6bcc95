/** The sign-in of people at the company's provider: OpenID Connect's code flow with PKCE. */
@NullMarked
package io.rollcall.server.protocol.v1.signin;

import org.jspecify.annotations.NullMarked;
