/** Settings whose rules apply to namespaces. */
@NullMarked
package io.rollcall.server.platform.config.rules;

import org.jspecify.annotations.NullMarked;
