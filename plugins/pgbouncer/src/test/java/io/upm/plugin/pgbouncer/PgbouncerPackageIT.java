package io.upm.plugin.pgbouncer;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.PackageContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("quick")
class PgbouncerPackageIT implements PackageContract {
  @Override
  public EnginePlugin plugin() {
    return new PgbouncerPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(PgbouncerContractTest.MANIFEST);
  }
}
