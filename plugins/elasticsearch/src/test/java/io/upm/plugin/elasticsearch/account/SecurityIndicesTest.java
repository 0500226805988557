package io.upm.plugin.elasticsearch.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecurityIndicesTest {
  /** The server refuses the whole request if it names an index that doesn't exist yet. */
  @Test
  void changesOnlyExistingIndicesThatHaveTheDefault() {
    JsonValue settings =
        JsonValue.parse(
            """
            {security: {index: {auto_expand_replicas: "0-1", number_of_replicas: "1"}},
             security-tokens: {index: {auto_expand_replicas: "0-4"}},
             security-profile: {}}
            """);

    assertThat(SecurityIndices.changesFor(settings))
        .isEqualTo(Map.of("security", Map.of("index.auto_expand_replicas", "0-all")));
  }
}
