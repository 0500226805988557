/**
 * Streaming replication with one primary and its standbys: the topology manager, and the agent
 * actions that it calls.
 */
@NullMarked
package io.upm.plugin.postgresql.replication;

import org.jspecify.annotations.NullMarked;
