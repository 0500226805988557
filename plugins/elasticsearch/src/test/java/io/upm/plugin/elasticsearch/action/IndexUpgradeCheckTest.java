package io.upm.plugin.elasticsearch.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.engine.EngineVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IndexUpgradeCheckTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          8.19.21 | true  | version: {created: 7170099}
          8.19.21 | false | version: {created: 6082399}, blocks: {write: true}, verified_read_only: true
          9.5.3   | true  | version: {created: 8536000}
          9.5.3   | false | version: {created: 7170099}, blocks: {write: true}
          9.5.3   | true  | version: {created: 7170099}, blocks: {write: true}, verified_read_only: true
          9.5.3   | true  | version: {created: 7170099}, blocks: {write: true}, store: {type: snapshot}
          9.5.3   | true  | version: {created: 5061699, compatibility: 8536000}
          3.4.0   | true  | version: {created: 136408227}
          3.4.0   | false | version: {created: 135249827}
          3.4.0   | false | version: {created: 7100299}
          """)
  void knowsWhichIndicesAVersionOpens(String to, boolean opens, String settings) {
    JsonValue state =
        JsonValue.parse(
            "{metadata: {indices: {logs: {settings: {index: {%s}}}}}}".formatted(settings));

    assertThat(IndexUpgradeCheck.tooOldIndices(state, EngineVersion.parse(to)))
        .hasSize(opens ? 0 : 1);
  }

  @Test
  void findsTheCriticalDeprecationsExceptThoseOfNodeSettings() {
    JsonValue deprecations =
        JsonValue.parse(
            """
            {cluster_settings: [{level: warning, message: minor}, {level: critical, message: major}],
             node_settings: [{level: critical, message: node}],
             index_settings: {logs: [{level: critical, message: mapping}]}}
            """);

    assertThat(IndexUpgradeCheck.criticalDeprecations(deprecations))
        .containsExactly("major", "logs: mapping");
  }
}
