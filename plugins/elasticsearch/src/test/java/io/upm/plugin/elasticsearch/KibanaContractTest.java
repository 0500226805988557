package io.upm.plugin.elasticsearch;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.ConfigContract;
import io.upm.testkit.DescriptorContract;
import io.upm.testkit.EnginePage;
import io.upm.testkit.LifecycleContract;
import io.upm.testkit.StateContract;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Lists the contracts one by one, because the module's TCK report is that of Elasticsearch's
 * plugin.
 */
class KibanaContractTest
    implements DescriptorContract, ConfigContract, LifecycleContract, StateContract {
  @Override
  public EnginePlugin plugin() {
    return new KibanaPlugin();
  }

  @Override
  public Map<String, String> settings() {
    return Map.of("ES_CLUSTER", "search");
  }

  @Test
  void referencePageIsCurrent() {
    EnginePage.assertUpToDate(Path.of("../../docs/reference/kibana.md"), plugin());
  }
}
