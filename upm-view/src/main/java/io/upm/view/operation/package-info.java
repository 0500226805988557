/**
 * Operations on databases, such as restart and switchover, with the checks that refuse unsafe ones.
 */
@org.jspecify.annotations.NullMarked
package io.upm.view.operation;
