/** The interface through which the hub reaches a cluster. */
@NullMarked
package io.upm.link;

import org.jspecify.annotations.NullMarked;
