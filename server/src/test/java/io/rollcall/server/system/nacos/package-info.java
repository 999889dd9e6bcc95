/** Real Nacos clients and applications, in processes of their own. */
@NullMarked
package io.rollcall.server.system.nacos;

import org.jspecify.annotations.NullMarked;
