/** Plugins that do not keep the contract, each in one way. */
@NullMarked
package io.upm.testkit.flawed;

import org.jspecify.annotations.NullMarked;
