/** Tests upgrades from earlier releases, and rollbacks; the name sorts these long tests before shorter ones. */
@NullMarked
package io.rollcall.server.system.legacy;

import org.jspecify.annotations.NullMarked;
