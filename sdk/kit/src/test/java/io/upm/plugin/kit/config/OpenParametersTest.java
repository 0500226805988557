package io.upm.plugin.kit.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OpenParametersTest {
  private final Parameter size =
      Parameter.named("page_size", ParameterType.SIZE)
          .served(new Parameter.Served(EngineVersion.parse("2.0"), EngineVersion.parse("3.0")))
          .describe("For tests.");
  private final List<Parameter> table =
      List.of(size, Parameter.named("*", ParameterType.STRING).describe("For tests."));
  private final ParameterCatalog catalog = ParameterCatalog.of(table);

  @Test
  void separatesListedNamesFromThoseOfAWildcard() {
    assertThat(OpenParameters.listed(catalog)).containsExactly(size);
    assertThat(OpenParameters.findListed(catalog, "Page-Size")).contains(size);
    assertThat(OpenParameters.findListed(catalog, "*")).isEmpty();
    assertThat(OpenParameters.unlisted(catalog, Map.of("page-size", "1K", "Other.Name", "x")))
        .isEqualTo(Map.of("Other.Name", "x"));
  }

  @Test
  void namesTheVersionsThatHaveAParameter() {
    assertThat(OpenParameters.hintForOtherVersion(table, "page.size", EngineVersion.parse("1.9")))
        .hasValueSatisfying(hint -> assertThat(hint).contains("needs version 2.0"));
    assertThat(OpenParameters.hintForOtherVersion(table, "page_size", EngineVersion.parse("3.0")))
        .hasValueSatisfying(hint -> assertThat(hint).contains("no longer has it"));
    assertThat(OpenParameters.hintForOtherVersion(table, "page_size", EngineVersion.parse("2.5")))
        .isEmpty();
    assertThat(OpenParameters.hintForOtherVersion(table, "other", EngineVersion.parse("1.9")))
        .isEmpty();
  }
}
