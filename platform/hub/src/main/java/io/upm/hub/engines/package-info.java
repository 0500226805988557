/**
 * The databases of all engines. Everything that differs between engines comes from Engine objects.
 */
@NullMarked
package io.upm.hub.engines;

import org.jspecify.annotations.NullMarked;
