package io.upm.plugin.proxysql.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.engine.EngineVersion;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProxysqlSetVariableTest {
  /** The agent hides a refused value by this path. */
  @Test
  void aRefusalNamesTheCallsField() {
    var parameters =
        new ProxysqlSetVariable.Parameters(
            Map.of("long_query_time", "soon"), null, null, null, null);
    var catalog = ProxysqlConfig.catalog(EngineVersion.parse("3.0.2"));

    assertThatThrownBy(() -> ProxysqlSetVariable.validate(parameters, catalog))
        .hasMessageStartingWith(
            "spec.parameters.variables.mysql-long_query_time: \"soon\" is not allowed: ");
  }
}
