package io.upm.acceptance.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the chart's dashboard and alert files. Node tests check that their metrics exist. */
class MonitoringTest {
  @Test
  void everyAlertSaysWhatToDo() throws IOException {
    JsonNode groups = new YAMLMapper().readTree(NamedMetrics.RULES.toFile());
    var alerts = new ArrayList<JsonNode>();
    groups.forEach(group -> group.path("rules").forEach(alerts::add));

    assertThat(alerts)
        .hasSizeGreaterThan(8)
        .allSatisfy(alert -> {
          assertThat(alert.path("expr").asText()).isNotEmpty();
          assertThat(alert.path("labels").path("severity").asText()).isIn("warning", "critical");
          assertThat(alert.path("annotations").path("summary").asText()).isNotEmpty();
          assertThat(alert.path("annotations").path("description").asText()).isNotEmpty();
          assertThat(alert.path("annotations").path("runbook").asText())
              .as("the runbook of %s", alert.path("alert"))
              .startsWith("docs/")
              .matches(link -> Pages.resolves(Pages.README, link), "a section of the manual");
        });
  }

  @ParameterizedTest
  @MethodSource("dashboards")
  void theDashboardHasPanelsWithQueries(Path dashboard) throws IOException {
    JsonNode panels = new YAMLMapper().readTree(dashboard.toFile()).path("panels");
    var ids = new ArrayList<Integer>();
    for (JsonNode panel : panels) {
      ids.add(panel.path("id").asInt());
      boolean row = panel.path("type").asText().equals("row");
      assertThat(row || !panel.path("targets").path(0).path("expr").asText().isEmpty()).isTrue();
    }

    assertThat(ids).doesNotHaveDuplicates().hasSizeGreaterThan(10);
  }

  /** An alert on a misspelled metric would never fire. */
  @ParameterizedTest
  @CsvSource({
    "elasticsearch,20",
    "kafka,20",
    "mysql,20",
    "postgresql,20",
    "redis,20",
    "zookeeper,20",
    "pgbouncer,8",
    "proxysql,8"
  })
  void thoseOfAnEngineAreDocumented(String engine, int moreThan) throws IOException {
    String reference = Files.readString(Path.of("..", "docs", "reference", engine + ".md"));

    assertThat(NamedMetrics.named())
        .filteredOn(name -> name.startsWith(engine + "_"))
        .hasSizeGreaterThan(moreThan)
        .allSatisfy(name -> assertThat(reference).contains("| `" + name + "` |"));
  }

  static List<Path> dashboards() {
    return NamedMetrics.DASHBOARDS;
  }
}
