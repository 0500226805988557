package io.upm.plugin.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.EnginePlugin;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.testkit.ConfigContract;
import io.upm.testkit.DescriptorContract;
import io.upm.testkit.EnginePage;
import io.upm.testkit.LifecycleContract;
import io.upm.testkit.StateContract;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource({"1024, 1", "2048, 0"})
  void smallMemoryLimitStaysValidWithAWarning(long memoryMiB, int warnings) {
    Instance node = SampleNode.at(Path.of("/data"), "", settings());
    var input =
        new ConfigInput(
            new Instance(
                node.identity(),
                node.version(),
                node.mode(),
                new Limits(memoryMiB << 20, 0),
                node.layout(),
                node.settings(),
                node.ports(),
                node.peers()),
            Map.of());

    assertThat(plugin().config().check(input)).isEmpty();
    assertThat(plugin().config().warnings(input, 0)).hasSize(warnings);
  }
}
