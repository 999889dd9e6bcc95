/** The report that ends each stage of CI. */
@NullMarked
package io.rollcall.ci;

import org.jspecify.annotations.NullMarked;
