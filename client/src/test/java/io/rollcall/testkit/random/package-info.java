/** What the random tests of all modules share. */
@NullMarked
package io.rollcall.testkit.random;

import org.jspecify.annotations.NullMarked;
