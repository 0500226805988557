/** The runtime's entry point, and the wiring of its components. */
@NullMarked
package io.upm.runtime;

import org.jspecify.annotations.NullMarked;
