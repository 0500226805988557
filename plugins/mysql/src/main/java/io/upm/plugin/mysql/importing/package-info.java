/** Imports databases from a running MySQL server, with a dump and a replication channel. */
@NullMarked
package io.upm.plugin.mysql.importing;

import org.jspecify.annotations.NullMarked;
