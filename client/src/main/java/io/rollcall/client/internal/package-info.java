/** Parts of the client that are no interface. They may change with any release. */
@NullMarked
package io.rollcall.client.internal;

import org.jspecify.annotations.NullMarked;
