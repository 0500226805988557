/** A UnitSet and its standbys in other clusters: their topology, and the planned switchover. */
@NullMarked
package io.upm.hub.engines.standby;

import org.jspecify.annotations.NullMarked;
