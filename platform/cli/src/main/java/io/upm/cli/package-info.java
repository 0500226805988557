/**
 * The command line tool {@code upm}. It reads the status that the controllers wrote to the API
 * server, and never connects to a database.
 *
 * <pre>ClusterReader (I/O) → Snapshot → StatusAssembly (pure) → StatusView → StatusText (pure)
 * </pre>
 */
@NullMarked
package io.upm.cli;

import org.jspecify.annotations.NullMarked;
