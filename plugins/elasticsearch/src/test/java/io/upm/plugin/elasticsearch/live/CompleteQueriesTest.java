package io.upm.plugin.elasticsearch.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.EngineVersion;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompleteQueriesTest {
  private static final String ESQL = "esql.query.allow_partial_results";
  private static final Map<String, String> COMPLETE =
      Map.of(CompleteQueries.SEARCH_SETTING, "false");

  @ParameterizedTest
  @CsvSource({
    "7.17.29,false",
    "8.18.2,false",
    "8.19.0,true",
    "9.0.3,false",
    "9.5.3,true",
    "3.4.0,false"
  })
  void followsTheSearchesInVersionsThatHaveTheSetting(String version, boolean isSet) {
    assertThat(CompleteQueries.missingSettings(EngineVersion.parse(version), COMPLETE))
        .isEqualTo(isSet ? Map.of(ESQL, "false") : Map.of());
  }

  @Test
  void keepsTheUsersChoices() {
    var version = EngineVersion.parse("9.5.3");

    assertThat(CompleteQueries.missingSettings(version, Map.of())).isEmpty();
    assertThat(
            CompleteQueries.missingSettings(
                version, Map.of(CompleteQueries.SEARCH_SETTING, "false", ESQL, "true")))
        .isEmpty();
  }
}
