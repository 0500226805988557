/**
 * Operations on databases, such as restart and switchover, with the checks that refuse unsafe ones.
 */
@NullMarked
package io.upm.operations.operation;

import org.jspecify.annotations.NullMarked;
