/** What the HTTP routes of all features share: parameters, bodies, callers and responses. */
@NullMarked
package io.rollcall.server.feature.http;

import org.jspecify.annotations.NullMarked;
