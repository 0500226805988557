/** Plugins that do not keep the contract, each in one way. */
@NullMarked
package io.upm.testkit.stateful;

import org.jspecify.annotations.NullMarked;
