package io.upm.plugin.mysql;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.PackageContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the contract tests that need the plugin's zip. */
@Tag("quick")
class MysqlPackageIT implements PackageContract {
  @Override
  public EnginePlugin plugin() {
    return new MysqlPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return MysqlDocumented.all();
  }
}
