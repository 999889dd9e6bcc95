/** Commands that list and change instances. */
@NullMarked
package io.rollcall.server.cli.instances;

import org.jspecify.annotations.NullMarked;
