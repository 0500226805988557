/** Creates, lists and refreshes the clones of databases. */
@NullMarked
package io.upm.hub.engines.clone;

import org.jspecify.annotations.NullMarked;
