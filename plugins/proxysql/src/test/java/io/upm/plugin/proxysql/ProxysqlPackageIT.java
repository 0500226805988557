package io.upm.plugin.proxysql;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.PackageContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("quick")
class ProxysqlPackageIT implements PackageContract {
  @Override
  public EnginePlugin plugin() {
    return new ProxysqlPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(ProxysqlContractTest.MANIFEST);
  }
}
