/** Reads the UnitSet of a request, and its status. */
@NullMarked
package io.upm.hub.engines.set;

import org.jspecify.annotations.NullMarked;
