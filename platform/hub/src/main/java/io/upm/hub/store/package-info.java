/** The connection to the hub's SQL database, and its migrations. */
@NullMarked
package io.upm.hub.store;

import org.jspecify.annotations.NullMarked;
