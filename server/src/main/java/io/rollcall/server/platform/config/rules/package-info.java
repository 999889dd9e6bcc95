/** The syntax of settings with several parts: lists, and rules that apply to namespaces. */
@NullMarked
package io.rollcall.server.platform.config.rules;

import org.jspecify.annotations.NullMarked;
