/** Starts the hub: reads its settings, and connects its packages. */
@NullMarked
package io.upm.hub;

import org.jspecify.annotations.NullMarked;
