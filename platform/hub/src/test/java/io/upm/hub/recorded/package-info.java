/** A hub on a real control plane that is loaded with recorded objects. */
@NullMarked
package io.upm.hub.recorded;

import org.jspecify.annotations.NullMarked;
