/** Tests persistent entries on real nodes whose processes, disks and links fail. */
@NullMarked
package io.rollcall.server.system.persistent;

import org.jspecify.annotations.NullMarked;
