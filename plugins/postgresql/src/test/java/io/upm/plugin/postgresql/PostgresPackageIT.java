package io.upm.plugin.postgresql;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.PackageContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the contract tests that need the plugin's zip. */
@Tag("quick")
class PostgresPackageIT implements PackageContract {
  @Override
  public EnginePlugin plugin() {
    return new PostgresPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(PostgresContractTest.MANIFEST);
  }
}
