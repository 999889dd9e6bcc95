/** The parts of the model that only Rollcall uses. They may change with any release. */
@NullMarked
package io.rollcall.client.model.internal;

import org.jspecify.annotations.NullMarked;
