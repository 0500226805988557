package io.upm.acceptance.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.scenario.EngineAdapter;
import io.upm.testkit.scenario.ScenarioMatrix;
import io.upm.testkit.scenario.ScenarioSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Checks that the manual's scenario matrix matches the adapters. */
class ScenarioMatrixTest {
  private static final Path PAGE = Path.of("..", "docs", "reference", "scenarios.md");
  private static final String INTRODUCTION =
      """
      # Scenario matrix

      This page is generated from the engines' adapters. It says which scenarios run, not whether they pass.
      [The scenario suite](../internals/scenarios.md) has the commands and the limits.

      """;

  @Test
  void pageIsUpToDate() throws IOException {
    List<EngineAdapter> adapters =
        ReflectionSupport.streamAllClassesInPackage(
                "io.upm.acceptance.node",
                ScenarioSuite.class::isAssignableFrom,
                name -> name.endsWith("IT"))
            .map(type -> (EngineAdapter) ReflectionSupport.newInstance(type))
            .sorted(Comparator.comparing(EngineAdapter::displayName))
            .toList();
    String page = INTRODUCTION + ScenarioMatrix.of(adapters);
    if (Boolean.getBoolean("upm.docs.update")) {
      Files.writeString(PAGE, page);
    }

    assertThat(adapters).isNotEmpty();
    assertThat(PAGE).as("Run this test with -Dupm.docs.update=true.").hasContent(page);
  }
}
