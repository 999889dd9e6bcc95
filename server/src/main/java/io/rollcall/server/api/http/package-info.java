/** What the HTTP routes of all features share: parameters, bodies, callers and responses. */
@NullMarked
package io.rollcall.server.api.http;

import org.jspecify.annotations.NullMarked;
