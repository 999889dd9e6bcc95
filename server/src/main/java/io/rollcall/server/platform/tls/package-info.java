/** The certificates of a node: the files that its settings name, and what an operator must know about them. */
@NullMarked
package io.rollcall.server.platform.tls;

import org.jspecify.annotations.NullMarked;
