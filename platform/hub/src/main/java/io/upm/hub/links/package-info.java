/** The clusters that are connected by a link. */
@NullMarked
package io.upm.hub.links;

import org.jspecify.annotations.NullMarked;
