/** Reads a database from the API server, and assembles its status. */
@NullMarked
package io.upm.operations.status;

import org.jspecify.annotations.NullMarked;
