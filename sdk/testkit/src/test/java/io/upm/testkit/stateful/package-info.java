/** Plugins that violate the contract by keeping static state. */
@NullMarked
package io.upm.testkit.stateful;

import org.jspecify.annotations.NullMarked;
