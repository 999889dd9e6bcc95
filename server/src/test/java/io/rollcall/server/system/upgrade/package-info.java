/** Tests upgrades from earlier releases, and rollbacks. */
@NullMarked
package io.rollcall.server.system.upgrade;

import org.jspecify.annotations.NullMarked;
