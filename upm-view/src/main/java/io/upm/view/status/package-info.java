/** Reads a database from the API server, and assembles its status. */
@NullMarked
package io.upm.view.status;

import org.jspecify.annotations.NullMarked;
