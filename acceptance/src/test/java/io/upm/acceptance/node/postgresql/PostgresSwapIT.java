package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Lengthy;
import io.upm.acceptance.node.support.PluginExchange;
import io.upm.acceptance.node.support.PluginZip;
import io.upm.acceptance.node.support.Replicated;
import io.upm.acceptance.node.support.ReplicatedSet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades the PostgreSQL plugin while a client writes. */
@Tag("postgresql")
@Lengthy
class PostgresSwapIT {
  private static final String OLD = PluginZip.NEWER;
  private static final String NEW = PluginZip.NEWEST;

  @Test
  void restartsNothingAndFailsNoWrite(@TempDir Path zips) throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-postgresql-swap")) {
      var set = new ReplicatedSet(cluster, "shop", Replicated.POSTGRESQL);
      PostgresStandbysIT.apply(set, 3);
      var exchange = new PluginExchange(set);
      exchange.plugin().offer(zips, OLD, NEW);
      try {
        // A Plugin's status lists only its own versions and not the built-in one, so install the
        // old version first.
        exchange.plugin().want(OLD);
        exchange.awaitEverywhere(OLD);
        exchange.underWrites(OLD, NEW);
      } finally {
        exchange.plugin().remove();
      }
    }
  }
}
