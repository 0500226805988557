package io.upm.plugin.kafka.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExcludedTopicsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                | orders        | false
          orders            | orders        | true
          orders            | orders-2      | false
          a.b               | a-b           | false
          ' logs , tmp-* '  | tmp-          | true
          *-changelog       | app-changelog | true
          a*a               | a             | false
          a*b*c             | a-c-b         | false
          a*b*c             | a-b-c         | true
          """)
  void anAsteriskIsTheOnlyWildcard(String patterns, String topic, boolean matches) {
    assertThat(new ExcludedTopics(patterns).isValid()).isTrue();
    assertThat(new ExcludedTopics(patterns).matches(topic)).isEqualTo(matches);
  }

  @Test
  void aRegularExpressionIsRefused() {
    assertThat(new ExcludedTopics("^(logs|tmp)$").isValid()).isFalse();
  }

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void manyWildcardsTakeNoExponentialTime() {
    assertThat(new ExcludedTopics("a*".repeat(100) + "b").matches("a".repeat(249))).isFalse();
  }
}
