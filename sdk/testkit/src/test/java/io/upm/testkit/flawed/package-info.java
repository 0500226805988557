/** Plugins that each violate the contract in one way. */
@NullMarked
package io.upm.testkit.flawed;

import org.jspecify.annotations.NullMarked;
