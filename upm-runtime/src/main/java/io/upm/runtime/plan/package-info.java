/**
 * Predicts what a change would do, by running the controllers' decisions without acting on them.
 */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.plan;
