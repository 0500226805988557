/** Creates, lists and changes databases. */
@NullMarked
package io.upm.hub.engines.database;

import org.jspecify.annotations.NullMarked;
