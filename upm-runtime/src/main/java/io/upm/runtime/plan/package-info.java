/**
 * Predicts what a change would do, by running the controllers' decisions without acting on them.
 */
@NullMarked
package io.upm.runtime.plan;

import org.jspecify.annotations.NullMarked;
