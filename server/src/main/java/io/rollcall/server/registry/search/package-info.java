/** The search of the page, in the instances of one namespace. */
@NullMarked
package io.rollcall.server.registry.search;

import org.jspecify.annotations.NullMarked;
