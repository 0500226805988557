/** The runtime's entry point, and the wiring of its components. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime;
