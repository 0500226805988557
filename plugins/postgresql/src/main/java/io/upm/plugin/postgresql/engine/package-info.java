/** Beside the server: initialise, start, stop, probe. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.engine;
