/** Reads a database from the API server, and assembles its status. */
@org.jspecify.annotations.NullMarked
package io.upm.view.status;
