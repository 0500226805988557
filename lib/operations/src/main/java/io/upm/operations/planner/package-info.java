/**
 * The planners that both the tool and the hub call. They turn a request and what was read into the
 * objects to write.
 */
@NullMarked
package io.upm.operations.planner;

import org.jspecify.annotations.NullMarked;
