package io.upm.acceptance.node;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL's plugin is exchanged while a client writes. */
@Lengthy
class PostgresSwapIT {
  private static final String ENGINE = "postgresql";
  private static final String NEW = "0.2.0";

  @Test
  void restartsNothingAndFailsNoWrite(@TempDir Path zips) throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-postgresql-swap")) {
      var set = new ReplicatedSet(cluster, "shop", Replicated.POSTGRESQL);
      PostgresStandbysIT.apply(set, 3);
      PluginZip.built(ENGINE).version(NEW).write(zips.resolve(ENGINE + "-" + NEW + ".zip"));
      RuntimePods.ofClusterUnderTest(cluster).put(zips);
      var exchange = new PluginExchange(set);
      try {
        Object before =
            Cluster.at(
                cluster.find("Unit", set.unitName(0)).orElseThrow(), "status", "agent", "plugin");
        exchange.underWrites(String.valueOf(before), NEW);
      } finally {
        exchange.plugin().remove();
      }
    }
  }
}
