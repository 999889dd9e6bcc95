/** Replies, and how they reach clients that read slowly or not at all. */
@NullMarked
package io.rollcall.server.platform.http.reply;

import org.jspecify.annotations.NullMarked;
