/** Access control: the access file, and the credentials of callers. */
@NullMarked
package io.rollcall.server.platform.access;

import org.jspecify.annotations.NullMarked;
