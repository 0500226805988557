/** Moves a database to another cluster. */
@NullMarked
package io.upm.hub.engines.move;

import org.jspecify.annotations.NullMarked;
