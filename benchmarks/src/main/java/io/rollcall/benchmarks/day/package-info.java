/** What a fleet of Eureka clients costs at its own pace: an ordinary day, a rollout, and each kind of read. */
@NullMarked
package io.rollcall.benchmarks.day;

import org.jspecify.annotations.NullMarked;
