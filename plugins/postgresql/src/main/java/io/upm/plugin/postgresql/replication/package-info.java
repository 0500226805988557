/** One primary and its standbys: the topology, and what it has done beside the servers. */
@NullMarked
package io.upm.plugin.postgresql.replication;

import org.jspecify.annotations.NullMarked;
