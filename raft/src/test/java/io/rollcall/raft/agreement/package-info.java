@NullMarked
package io.rollcall.raft.agreement;

import org.jspecify.annotations.NullMarked;
