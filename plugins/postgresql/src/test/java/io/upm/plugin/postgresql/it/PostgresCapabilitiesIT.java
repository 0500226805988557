package io.upm.plugin.postgresql.it;

import io.upm.plugin.postgresql.PostgresPlugin;

/** Runs the capabilities' contracts. */
class PostgresCapabilitiesIT extends PostgresContracts {
  PostgresCapabilitiesIT() {
    super(PostgresPlugin::new);
  }
}
