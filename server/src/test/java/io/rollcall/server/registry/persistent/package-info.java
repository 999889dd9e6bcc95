@NullMarked
package io.rollcall.server.registry.persistent;

import org.jspecify.annotations.NullMarked;
